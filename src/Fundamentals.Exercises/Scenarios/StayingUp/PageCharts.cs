using Fundamentals.Charts;
using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

public static partial class ProductPage
{
    private const string LostMessages = "messages get lost";
    private const string PageRow = "Ann's page";

    private static readonly (string Name, string Color)[] OutcomeColors =
        [(Whole, Palette.Success), (Partial, Palette.Waiting), (None, Palette.Harm)];

    /// <summary>Draws one square per customer and a row per run, under the first run's faults.</summary>
    /// <param name="title">The title.</param>
    /// <param name="runs">One or more runs with the same faults, each with its name.</param>
    public static Picture DrawCustomers(string title, params IReadOnlyList<(string Name, PageLog Log)> runs)
    {
        ArgumentNullException.ThrowIfNull(runs);
        var rows = runs.Select(run => (run.Name, run.Log.Pages.Select(page => (page.At.TotalMinutes, page.Outcome))));
        var notes = runs.SelectMany((run, i) =>
            Explain(run.Log, run.Name).Take(i < runs.Count - 1 ? 1 : 2));
        return DotChart.OfUnits(title, new Axis("time", "min"), OutcomeColors, rows)
            .WithSubtitle("Each square is one customer.")
            .WithFaults(runs[0].Log.Faults)
            .WithNotes(notes.TakeLast(3));
    }

    /// <summary>Draws how each part of a typical page loaded in each minute, and what became of that page.</summary>
    /// <param name="title">The title.</param>
    /// <param name="log">The run.</param>
    public static Picture DrawParts(string title, PageLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        static string Classify(string seen) => seen is Fresh or Whole ? seen : seen == None ? "failed" : "fallback";
        var minutes = log.Visits.GroupBy(visit => (int)visit.At.TotalMinutes).ToDictionary(
            minute => minute.Key,
            minute =>
            {
                var usual = PageLog.MostCommon(minute.Select(visit => visit.Outcome));
                var page = minute.First(visit => visit.Outcome == usual);
                return Parts.Zip(page.Parts.Select(Classify)).Append((PageRow, Classify(usual)));
            });

        // A minute's square is centered on its number, and starts half a square before it.
        var table = Enumerable.Range(0, (int)End.TotalMinutes).Select(at => ($"{at}", minutes.GetValueOrDefault(at, [])));
        return GridChart.Of(title, "part", "minute", [Whole, "fallback", "failed"], table)
            .WithSubtitle("Each column is a typical page of that minute. A gray square is a fresh response.")
            .WithFaults([.. log.Faults.Select(fault => fault with { From = fault.From - 0.5, To = fault.To - 0.5 })])
            .WithNotes(Explain(log, row: null).Take(2).Select(note => note with { At = Math.Round(note.At) }));
    }

    /// <summary>Lists a run's faults in minutes. A delivery rule isn't in the schedule, so its losses stand for it.</summary>
    private static List<FaultPeriod> FindFaults(Simulation simulation)
    {
        List<FaultPeriod> losses = [];
        var events = simulation.Trace.Events;
        foreach (var lost in events.Where(e => e.Detail is Dropped { Reason: DropReason.Lost or DropReason.Rule }))
        {
            var second = Math.Floor(lost.At.TotalSeconds);
            var (from, to) = (second / 60, (second + 1) / 60);
            if (losses is [.., var last] && from < last.To + 1)
                losses[^1] = last with { To = to };
            else
                losses.Add(new(LostMessages, from, to));
        }

        var scheduled = simulation.Faults.Schedule.Faults.Select(one => new FaultPeriod(
            Describe(one.Fault), one.At.TotalMinutes, (one.At + one.For)?.TotalMinutes ?? double.PositiveInfinity));
        return [.. scheduled.Concat(losses).OrderBy(fault => fault.From)];
    }

    private static string Describe(Fault fault) => fault.Kind switch
    {
        FaultKind.Crash => $"“{fault.Nodes[0]}” is down",
        FaultKind.Slow => $"“{fault.Nodes[0]}” is slow",
        FaultKind.Pause => $"“{fault.Nodes[0]}” is paused",
        FaultKind.Isolate => $"“{fault.Nodes[0]}” is cut off",
        _ => $"{fault}",
    };

    /// <summary>Describes the first period that has each kind of effect. A null row stands for the part's own.</summary>
    private static IEnumerable<ChartNote> Explain(PageLog log, string? row) =>
        log.Visits.GroupBy(visit => log.Faults.FirstOrDefault(
                fault => visit.At.TotalMinutes >= fault.From && visit.At.TotalMinutes < fault.To))
            .Where(period => period.Any(visit => visit.Outcome != Whole))
            .Select(period => Explain(period.Key, [.. period], row))
            .DistinctBy(effect => effect.Kind).Select(effect => effect.Note);

    private static (string Kind, ChartNote Note) Explain(FaultPeriod? fault, List<PageVisit> visits, string? row)
    {
        var failed = visits.FindAll(visit => visit.Outcome == None);
        var patched = visits.Find(visit => visit.Outcome == Partial);
        if (failed is not [var first, ..])
        {
            var text = $"Pages still load, with a fallback for “{patched!.FirstGap}”.";
            return ("fallback", new(text, patched.At.TotalMinutes, row ?? patched.FirstGap));
        }

        var share = (double)failed.Count / visits.Count;
        var count = failed.Count == visits.Count ? "every page fails" : $"{share:0%} of these pages fail";
        var (kind, why) = first switch
        {
            { Error: null } => ("late", $"The parts arrive after the deadline, so {count}."),
            _ when fault is null => ("healthy", $"Even without a fault, {count}."),
            _ when fault.Name == LostMessages && patched is null =>
                ("loss", $"A page needs all {2 * Parts.Count} messages, so {share:0%} fail."),
            _ when patched?.At < first.At => ("ran out", $"{first.Error.Message.TrimEnd('.')}, so pages fail."),
            _ => ("hard", $"The call to “{first.FirstFailure}” fails, so {count}."),
        };
        var on = row ?? (kind == "ran out" ? first.FirstFailure : PageRow);
        return (kind, new(why, first.At.TotalMinutes, on) { IsHarm = true });
    }
}
