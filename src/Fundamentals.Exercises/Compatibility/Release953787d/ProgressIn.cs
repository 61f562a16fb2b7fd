using System.ComponentModel;

namespace Fundamentals.Exercises;

public static partial class Chapter00
{
    /// <summary>Reads the chapter's progress from the given file.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ChapterProgress ProgressIn(ProgressFile file) => ChapterProgress.Of(Progress.Chapter, All, file);
}

public static partial class Chapter01
{
    /// <summary>Reads the chapter's progress from the given file.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ChapterProgress ProgressIn(ProgressFile file) => ChapterProgress.Of(Progress.Chapter, All, file);
}

public static partial class Chapter02
{
    /// <summary>Reads the chapter's progress from the given file.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ChapterProgress ProgressIn(ProgressFile file) => ChapterProgress.Of(Progress.Chapter, All, file);
}

public static partial class Chapter03
{
    /// <summary>Reads the chapter's progress from the given file.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ChapterProgress ProgressIn(ProgressFile file) => ChapterProgress.Of(Progress.Chapter, All, file);
}

public static partial class Chapter04
{
    /// <summary>Reads the chapter's progress from the given file.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ChapterProgress ProgressIn(ProgressFile file) => ChapterProgress.Of(Progress.Chapter, All, file);
}

public static partial class Chapter10
{
    /// <summary>Reads the chapter's progress from the given file.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static ChapterProgress ProgressIn(ProgressFile file) => ChapterProgress.Of(Progress.Chapter, All, file);
}
