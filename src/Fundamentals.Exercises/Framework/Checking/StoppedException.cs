namespace Fundamentals.Exercises.Checking;

/// <summary>An answer was stopped before it had returned.</summary>
internal sealed class StoppedException(StopReason reason) : Exception
{
    public StopReason Reason => reason;
}

/// <summary>Of what an answer has used up more than any sensible one does.</summary>
internal enum StopReason
{
    /// <summary>It looked at its input too often.</summary>
    Looks,

    /// <summary>It worked too much without looking at its input.</summary>
    Work,

    /// <summary>It waited too long.</summary>
    Waiting,
}
