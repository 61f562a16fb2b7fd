namespace Fundamentals.Histories;

/// <summary>Keeps an error readable when it quotes a history, whose lines and values can have any length.</summary>
internal static class ErrorText
{
    private const int KeptAtEachEnd = 250;

    /// <summary>Cuts out the middle of a long message. Its start says what's wrong, and its end what to do.</summary>
    public static string Shorten(string message)
    {
        if (message.Length <= 2 * KeptAtEachEnd)
            return message;
        var cutStart = CharacterStart(message, KeptAtEachEnd);
        var cutEnd = CharacterStart(message, message.Length - KeptAtEachEnd);
        return $"{message[..cutStart]}…{message[cutEnd..]}";
    }

    private static int CharacterStart(string text, int index) => char.IsLowSurrogate(text[index]) ? index - 1 : index;
}
