using Chapters.Tests;
using Chapters.Tests.Live;
using Chapters.Tests.Packaging;
using Chapters.Tests.Pages;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(LongestFirst))]

namespace Chapters.Tests;

/// <summary>Starts the longest collections first. Each is serial, so a late start would leave a core idle.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderByDescending(IsLong)];

    private static bool IsLong<T>(T collection)
        where T : ITestCollection =>
        collection.TestCollectionDisplayName is LiveEngine.Collection or WrittenBook.Collection or InstalledTool.Collection;
}
