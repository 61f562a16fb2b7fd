using Fundamentals.Charts;
using Microsoft.DotNet.Interactive.Formatting;

namespace Fundamentals.Exercises;

/// <summary>Lets a notebook show what checks, hints and progress say, as HTML and as plain text.</summary>
public static class ExerciseFormatter
{
    /// <summary>Registers the forms of <see cref="CheckResult"/>, <see cref="Hint"/> and <see cref="ChapterProgress"/>. Calling it again changes nothing.</summary>
    /// <remarks>In Polyglot Notebooks, it also hides warnings about the stubs' nullable annotations and unused members.</remarks>
    public static void Register()
    {
        Register<CheckResult>(result => InlineChartOf(result) + ExerciseHtml.Of(result));
        Register<Hint>(ExerciseHtml.Of);
        Register<ChapterProgress>(ExerciseHtml.Of);
        Register<ScoreTable>(table => table.ToHtml());
        Register<Scorecard>(card => Scorecard.Compare(card).ToHtml());
        ObjectFormatters.RegisterText(typeof(Exercise));
        DotNetInteractive.HideStrayWarnings();
    }

    // .NET Interactive doesn't know DisplayAboveAttribute, but it does run the scripts in an output's HTML.
    private static string? InlineChartOf(CheckResult result) =>
        DotNetInteractive.IsAdapted ? result.Chart?.Html : null;

    private static void Register<T>(Func<T, string> html)
        where T : notnull
    {
        Formatter.SetPreferredMimeTypesFor(typeof(T), HtmlFormatter.MimeType, PlainTextFormatter.MimeType);
        Formatter.Register(html, HtmlFormatter.MimeType);
        Formatter.Register<T>(value => value.ToString()!, PlainTextFormatter.MimeType);
    }
}
