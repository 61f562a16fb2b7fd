namespace Chapters.Tests;

/// <summary>Edits the code of a chapter or a listing, as a reader would.</summary>
internal static class CodeEdits
{
    /// <summary>Replaces every occurrence of a text. Fails the test if there is none.</summary>
    public static string Edit(this string code, string find, string replacement)
    {
        if (!code.Contains(find, StringComparison.Ordinal))
            Assert.Fail($"The edit matches nothing. There is no '{find}' in:\n{code}");

        return code.Replace(find, replacement, StringComparison.Ordinal);
    }
}
