using System.Net;

namespace Fundamentals.Exercises;

/// <summary>A customer's request to the web server of <see cref="Chapter08.RepairSearchPage"/>.</summary>
public sealed class SearchRequest
{
    private Action<HttpStatusCode, string?>? _respond;

    internal SearchRequest(string query, DateTimeOffset arrivedAt, Action<HttpStatusCode, string?> respond)
    {
        Query = query;
        ArrivedAt = arrivedAt;
        _respond = respond;
    }

    /// <summary>Gets what to send to the database. Every customer searches for something different.</summary>
    public string Query { get; }

    /// <summary>Gets when the request reached the web server, to compare with <c>app.Now</c>.</summary>
    public DateTimeOffset ArrivedAt { get; }

    /// <summary>Sends the response. Only the first one counts.</summary>
    /// <param name="status">OK, or an error such as <see cref="HttpStatusCode.ServiceUnavailable"/>.</param>
    /// <param name="results">With OK, the database's response to <see cref="Query"/>.</param>
    public void Respond(HttpStatusCode status, string? results = null)
    {
        _respond?.Invoke(status, results);
        _respond = null;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{nameof(SearchRequest)}({Query})";
}
