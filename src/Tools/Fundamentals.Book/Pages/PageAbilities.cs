namespace Fundamentals.Book.Pages;

/// <summary>What a page can do besides being read.</summary>
[Flags]
internal enum PageAbilities
{
    /// <summary>Nothing.</summary>
    None = 0,

    /// <summary>It draws charts.</summary>
    Charts = 1,

    /// <summary>One of its charts can be drawn only where scripts may make code of text.</summary>
    CompiledCharts = 2,

    /// <summary>It runs its cells, with the engine in the book's folder <see cref="BookAssets.EngineFolder"/>.</summary>
    Live = 4,

    /// <summary>It shows the playground.</summary>
    Playground = 8,

    /// <summary>It has a presenter view.</summary>
    Present = 16,

    /// <summary>It starts the service worker, although it runs nothing.</summary>
    Offline = 32,

    /// <summary>It can be played as an episode.</summary>
    Episode = 64,
}
