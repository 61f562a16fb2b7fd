namespace Fundamentals.Histories;

/// <summary>
/// Checks that a written history reads back unchanged. The formats have limits on names and conventions for values,
/// and a history that meets one by accident could get another verdict from its file.
/// </summary>
internal static class ReadBack
{
    /// <summary>Says what would be read differently, or returns null if nothing would.</summary>
    public static string? FindDifference(History history, string text, bool keepsTimes)
    {
        History read;
        try
        {
            // A file can't hold an unpaired surrogate.
            read = HistoryText.Parse(Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)), source: "the text");
        }
        catch (HistoryFormatException error)
        {
            return $"It would be unreadable: {error.Message}";
        }

        for (var i = 0; i < history.Operations.Length; i++)
        {
            var written = history.Operations[i];
            if (read.Operations.ElementAtOrDefault(i) is not { } found)
                return $"'{written}' would be skipped.";
            if (Essence(written) != Essence(found))
                return $"'{written}' would be read as '{found}'.";
        }

        return null;

        Operation Essence(Operation operation) => new()
        {
            Process = operation.Process,
            Action = operation.Action,
            Key = operation.Key,
            Input = operation.Input,
            Output = operation.Outcome == Outcome.Ok ? operation.Output : null,
            Outcome = operation.Outcome,
            InvokedAt = keepsTimes ? operation.InvokedAt : TimeSpan.Zero,
            ReturnedAt = keepsTimes ? operation.ReturnedAt : null,
        };
    }
}
