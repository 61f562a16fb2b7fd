namespace Fundamentals.Histories;

/// <summary>Calls a checkpoint often enough to stop a parser promptly, but not so often that it slows it.</summary>
/// <param name="checkpoint">Receives the size of the next allocation in bytes, and throws to stop parsing.</param>
internal sealed class ParseProgress(Action<long> checkpoint)
{
    private const int BytesBetweenCheckpoints = 64 * 1024;
    private const int TypicalBytesPerStep = 64;

    private long _bytesSinceCheckpoint;

    /// <summary>Counts a small unit of work, such as one token.</summary>
    public void Step() => Reserve(0);

    /// <summary>Announces an allocation whose size depends on the input.</summary>
    public void Reserve(long bytes)
    {
        _bytesSinceCheckpoint += TypicalBytesPerStep + bytes;
        if (_bytesSinceCheckpoint < BytesBetweenCheckpoints)
            return;
        _bytesSinceCheckpoint = 0;
        checkpoint(bytes);
    }

    public void ReserveText(int length) => Reserve((long)sizeof(char) * length);

    public string Copy(ReadOnlySpan<char> text)
    {
        ReserveText(text.Length);
        return text.ToString();
    }

    /// <summary>Counts a step for each item as it is enumerated.</summary>
    public IEnumerable<T> Track<T>(IEnumerable<T> items)
    {
        foreach (var item in items)
        {
            Step();
            yield return item;
        }
    }
}
