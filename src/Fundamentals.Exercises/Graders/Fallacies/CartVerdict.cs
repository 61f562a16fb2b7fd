using Fundamentals.Exercises.Repairs;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Fallacies;

/// <summary>Compares a cart page's runs with its budgets, and reports the first one that it misses.</summary>
internal static class CartVerdict
{
    private const int MaxMedianMs = 150, MaxWaitMs = 800;
    private const int MaxKilobytesPerPage = 4;
    private const int MaxFailedPages = 3;
    private const double BytesPerKilobyte = 1000;
    private const int MaxQuotedLength = 150;

    public static Measurement Of(IReadOnlyList<CartRun> runs, Action<Simulation> watch)
    {
        Score[] scores =
        [
            Worst(CountWrongPages),
            .. runs.Select(CountFailures),
            Worst(MeasureMedian),
            Worst(MeasureSlowest),
            Worst(MeasureData),
        ];
        var missed = Array.Find(scores, score => !score.Budget.IsMet);
        return new()
        {
            Chart = BudgetChart.Of([.. scores.Select(score => score.Budget)]),
            CalmError = runs[0].CalmError,
            Shortfall = missed is null ? null : Explain(missed),
            Replay = missed?.Example is { } example ? missed.Run.Replay(example, watch) : null,
        };

        Score Worst(Func<CartRun, Score> measure) => runs.Select(measure).MaxBy(score => score.Budget.Value)!;
    }

    private static Score CountWrongPages(CartRun run)
    {
        var wrong = run.Visits.Where(visit => visit.IsWrong).ToList();
        var budget = new Budget("wrong pages", wrong.Count, Limit: 0);
        var fact = $"The content is wrong on {wrong.Count} of {CartRun.Customers} pages.";
        return new(budget, fact, run, wrong.FirstOrDefault());
    }

    // Errors have their own budget. They can be quick and small, so they would hide a slow or large page.
    private static IReadOnlyList<CartVisit> ListMeasured(CartRun run)
    {
        var served = run.Visits.Where(visit => !visit.HasFailed).ToList();
        return served.Count > 0 ? served : run.Visits;
    }

    private static Score MeasureMedian(CartRun run)
    {
        var visits = ListMeasured(run);
        var median = visits.OrderBy(visit => visit.Wait).ElementAt(visits.Count / 2);
        var budget = new Budget("median wait", WaitMsOf(median), MaxMedianMs, "ms");

        // The move has no part in this if an earlier page is as slow, and that page's log ends before it.
        var example = visits.First(visit => WaitMsOf(visit) == budget.Value);
        return new(budget, $"The median page takes {budget.Format(budget.Value)}.", run, example);
    }

    private static Score MeasureData(CartRun run)
    {
        var pages = ListMeasured(run).Count;
        var sizes = run.ListMessageSizes();
        var largest = Math.Round(sizes.DefaultIfEmpty().Max() / BytesPerKilobyte, digits: 1);
        var kilobytes = Math.Round(sizes.Sum() / BytesPerKilobyte / pages, digits: 1);
        var budget = new Budget("data per page", kilobytes, MaxKilobytesPerPage, "KB");
        var fact = $"The shop exchanges {budget.Format(kilobytes)} per page with the catalog and the registry. "
            + $"Its {pages} pages take {sizes.Count} messages, of up to {budget.Format(largest)} each.";
        return new(budget, fact, run, Example: null);
    }

    private static Score CountFailures(CartRun run)
    {
        var failed = run.Visits.Where(visit => visit.HasFailed).ToList();
        var name = run.Move.IsSilent ? "errors (silent)" : "errors (refused)";
        var budget = new Budget(name, failed.Count, MaxFailedPages);
        var fact = $"{failed.Count} of {CartRun.Customers} customers get no page.";

        // The first few errors are allowed, so show the one that breaks the budget.
        return new(budget, fact, run, failed.ElementAtOrDefault(MaxFailedPages));
    }

    private static Score MeasureSlowest(CartRun run)
    {
        var slowest = run.Visits.MaxBy(visit => visit.Wait)!;
        var budget = new Budget("longest wait", WaitMsOf(slowest), MaxWaitMs, "ms");
        return new(budget, $"A customer waits for {budget.Format(budget.Value)}.", run, slowest);
    }

    private static double WaitMsOf(CartVisit visit) => Math.Round(visit.Wait.TotalMilliseconds);

    private static Shortfall Explain(Score missed)
    {
        var (budget, fact, run, example) = missed;
        var message = run.FirstRejection is { } rejection ? $"{fact} {rejection}" : fact;
        var tried = example?.End < CatalogMove.Earliest
            ? "no fault"
            : $"the catalog moves to {run.Move.NewServer}, and {run.Move.OldServer} {run.Move.Symptom}";
        return example is { IsWrong: true }
            ? new(message, tried, $"“{example.RightPage}” for {example.Customer}", Quote(example.Page))
            : new(message, tried, $"at most {budget.Format(budget.Limit)}", budget.Format(budget.Value));
    }

    private static string Quote(object? page) => page switch
    {
        string { Length: > MaxQuotedLength } text => $"“{text[..MaxQuotedLength]}…”",
        string text => $"“{text}”",
        null => "null",
        _ => "a response that isn't a string",
    };

    /// <summary>A figure of one run, the sentence that reports it, and a visit that shows it, if any does.</summary>
    private sealed record Score(Budget Budget, string Fact, CartRun Run, CartVisit? Example);
}
