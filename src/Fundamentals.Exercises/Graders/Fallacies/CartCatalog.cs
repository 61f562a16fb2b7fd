using System.Net;
using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Fallacies;

/// <summary>The catalog that the cart page calls. Its prices keep changing, so a page has to fetch them.</summary>
internal sealed class CartCatalog(Simulation sim)
{
    private const int LowestCents = 900, CentsBetweenBooks = 100;
    private const int DescriptionLength = 2000;

    private static readonly TimeSpan PriceChangePeriod = 1.Seconds;
    private static readonly string[] Parameters = ["ids", "fields"];
    private static readonly string[] Fields = ["id", "name", "cents", "description"];
    private static readonly string Description = "A long description".PadRight(DescriptionLength, '.');

    private static readonly string[] Names =
        ["Dune", "Emma", "Ulysses", "Beloved", "Dracula", "Hamlet", "Ivanhoe", "Rebecca", "Walden", "Solaris", "Kim"];

    /// <summary>Gets the number of books, whose IDs start at 1.</summary>
    public static int BookCount => Names.Length;

    /// <summary>Gets a sentence about the first request that got a 400, or null.</summary>
    public string? FirstRejection { get; private set; }

    /// <summary>Lists what a page may show for a book: its name with each price that it had in a period.</summary>
    public static IEnumerable<string> ListEntries(int id, TimeSpan from, TimeSpan to)
    {
        for (var cents = PriceAt(id, from); cents <= PriceAt(id, to); cents++)
            yield return $"{Names[id - 1]}: {cents}";
    }

    public void Start(Service app) => app.MapGet("/books", request => Respond(request));

    private static int PriceAt(int id, TimeSpan time) =>
        LowestCents + id * CentsBetweenBooks + (int)(time / PriceChangePeriod);

    private static ILookup<string, string> ParseQuery(HttpCall request)
    {
        var query = request.Path[request.PathWithoutQuery.Length..].TrimStart('?');
        var values =
            from parameter in query.Split('&', StringSplitOptions.RemoveEmptyEntries)
            let parts = WebUtility.UrlDecode(parameter).ToLowerInvariant().Split('=', count: 2)
            from value in parts[^1].Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            select (Name: parts[0], Value: value);
        return values.ToLookup(pair => pair.Name, pair => pair.Value);
    }

    private static string? FindProblem(ILookup<string, string> query)
    {
        if (query.Select(values => values.Key).Except(Parameters).FirstOrDefault() is { } parameter)
            return $"It has no parameter “{parameter}”, only ids and fields.";
        if (!query.Contains("ids"))
            return "It needs at least one ID, as in ids=1,2.";
        if (query["ids"].FirstOrDefault(text => !IsBookId(text)) is { } id)
            return $"It has no book with the ID “{id}”.";
        if (query["fields"].Except(Fields).FirstOrDefault() is { } field)
            return $"It has no field “{field}”, only {string.Join(", ", Fields)}.";
        return null;
    }

    private static bool IsBookId(string text) => int.TryParse(text, out var id) && id >= 1 && id <= BookCount;

    private HttpReply Respond(HttpCall request)
    {
        var query = ParseQuery(request);
        if (FindProblem(query) is { } problem)
        {
            FirstRejection ??= $"The catalog responds with 400 to “{request}”. {problem}";
            return HttpReply.OfText(problem, (int)HttpStatusCode.BadRequest);
        }

        var fields = query.Contains("fields") ? query["fields"].Distinct() : Fields;
        var books = query["ids"]
            .Select(int.Parse)
            .Select(id => fields.ToDictionary(field => field, field => Read(id, field)));
        return HttpReply.OfJson(books.ToArray());
    }

    private object Read(int id, string field) => field switch
    {
        "id" => id,
        "name" => Names[id - 1],
        "cents" => PriceAt(id, sim.Now),
        _ => Description,
    };
}
