namespace Fundamentals.Book.Pages;

/// <summary>Turns the solution of a challenge's stage into code that can replace the reader's node cell.</summary>
internal static class StageSolutions
{
    /// <summary>
    /// Removes the final check, which the challenge has in a cell of its own. A stage that needs no new code gets the
    /// previous stage's node. Any other solution is returned unchanged.
    /// </summary>
    /// <param name="solutions">Each solution in order, with the challenge's check cell if it solves a stage.</param>
    public static IEnumerable<string> ToPaste(IEnumerable<(string Code, string? StageCheck)> solutions)
    {
        string? node = null;
        foreach (var (code, stageCheck) in solutions)
        {
            if (stageCheck?.Trim() is not { } check || !code.EndsWith(check, StringComparison.Ordinal))
            {
                node = null;
                yield return code;
                continue;
            }

            if (code[..^check.Length].TrimEnd() is { Length: > 0 } declarations)
                node = declarations;
            yield return node ?? code;
        }
    }
}
