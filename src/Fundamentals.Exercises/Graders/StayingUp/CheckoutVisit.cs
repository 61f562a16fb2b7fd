namespace Fundamentals.Exercises.StayingUp;

/// <summary>One customer's checkout, and the requests that it caused.</summary>
/// <param name="id">Is unique in the run, so that no two customers have the same reservation or date.</param>
/// <param name="number">The customer's place in the situation, from 1.</param>
/// <param name="situation">How the dependencies treat this customer.</param>
/// <param name="start">When the customer clicks.</param>
internal sealed class CheckoutVisit(int id, int number, CheckoutSituation situation, TimeSpan start)
{
    private static readonly DateOnly FirstDate = new(2030, 1, 1);

    public int Number => number;

    public CheckoutSituation Situation => situation;

    public TimeSpan Start => start;

    public string Customer { get; } = $"customer-{id}";

    public string Reservation { get; } = $"reservation {id:000}";

    public string Date { get; } = $"arrives {FirstDate.AddDays(id):O}";

    public List<(TimeSpan SentAfter, Health Health)> Posts { get; } = [];

    public List<(TimeSpan SentAfter, Health Health)> Gets { get; } = [];

    public TimeSpan Wait { get; set; }

    /// <summary>Gets or sets the response or the error, as a verdict quotes it.</summary>
    public string Response { get; set; } = "";

    /// <summary>Gets or sets the page's text, or null after an error.</summary>
    public string? Page { get; set; }

    public bool Shows(string text) => Page is not null && Page.Contains(text, StringComparison.Ordinal);
}
