namespace Fundamentals.Exercises;

/// <summary>A book in a document store, which loads and saves it only as a whole.</summary>
/// <param name="Stock">The number of copies left.</param>
/// <param name="Version">The concurrency token, which the store increments with every save.</param>
/// <param name="Tags">Any strings that the application wants to keep with the book.</param>
public sealed record BookDocument(int Stock, int Version, IReadOnlyList<string> Tags)
{
    /// <summary>Returns the document as diagrams show it, such as "2 left, v1".</summary>
    public override string ToString() => string.Join(", ", [$"{Stock} left", $"v{Version}", .. Tags]);
}

/// <summary>A conditional write of the whole document. The response is false after a conflict.</summary>
/// <param name="Book">The new document, with the version that the store must still have.</param>
public sealed record SaveBook(BookDocument Book)
{
    /// <summary>Returns the request as diagrams show it, such as "save 1 if v1".</summary>
    public override string ToString() => $"save {Book.Stock} if v{Book.Version}";
}
