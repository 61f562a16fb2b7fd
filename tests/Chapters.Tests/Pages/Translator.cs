using Microsoft.Playwright;

namespace Chapters.Tests.Pages;

/// <summary>Stands in for a browser's translation, which replaces all text that the page hasn't opted out.</summary>
internal static class Translator
{
    /// <summary>What every translated text starts with.</summary>
    public const string Mark = "übersetzt";

    public static Task TranslateAsync(this IPage page) => page.EvaluateAsync("""
        mark => {
          for (const parent of document.body.querySelectorAll(":not(script, style)")) {
            if (!parent.translate) continue;
            for (const node of parent.childNodes) {
              if (node instanceof Text && node.data.trim()) node.data = `${mark} ${node.data}`;
            }
          }
        }
        """, Mark);
}
