using System.Text.Json.Nodes;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;

namespace Fundamentals.Exercises.Attacks;

/// <summary>Describes each fault that the reader has picked, in words that fit no other message of the run.</summary>
internal sealed class Chips(PickedRun run)
{
    public JsonArray ToJson() => [.. run.Picks.Select(ChipOf)];

    private static string NameOfFault(Pick pick) => pick.Kind switch
    {
        FaultKind.Loss => "the loss of",
        FaultKind.Delay => "the delay of",
        FaultKind.Duplicate => "the copy of",
        FaultKind.Partition => "the cut before",
        _ => pick.CrashesAfterStep ? $"the crash of {pick.Node} after" : "the crash before",
    };

    private JsonObject ChipOf(Pick pick)
    {
        var fault = run.Faults.GetValueOrDefault(pick);
        return new() { ["pick"] = pick.Token, ["text"] = Describe(pick, fault), ["isIdle"] = fault is null };
    }

    private string Describe(Pick pick, ScheduledFault? fault)
    {
        if (run.Find(pick.Message) is not { } message)
        {
            var attempt = HasRetry(pick.Message) ? " (first attempt)" : "";
            return $"Not in this run: {NameOfFault(pick)} {pick.Message}{attempt}";
        }

        var quote = NumberedQuote(message);
        var name = $"{quote} from {message.From} to {message.To}";
        var step = pick.Node == message.From ? $"sends {quote} to {message.To}" : $"gets {quote} from {message.From}";
        if (fault is null)
            return $"Not applied: {NameOfFault(pick)} {name}";
        var length = pick.IsPermanent ? "good" : FaultWords.Duration(fault.Length);
        return pick.Kind switch
        {
            FaultKind.Loss => $"{name} is lost",
            FaultKind.Delay when pick.Length is not PickLength.Usual => $"{name} is {length} late",
            FaultKind.Delay => $"{name} arrives last, {length} late",
            FaultKind.Duplicate => $"{name} comes again {length} later",
            FaultKind.Partition =>
                $"{message.From} and {message.To} are cut off for {length}, from {Words.Time(message.SentAt)}",
            _ when pick.CrashesAfterStep => $"{pick.Node} is down for {length} after it {step}",
            _ when pick.IsPermanent => $"{message.To} is down for good before it {step}",
            _ => $"{message.From} crashes before it sends {quote} to {message.To}",
        };
    }

    // The picture may show the response to a later attempt, whose name only adds a number.
    private bool HasRetry(string name) =>
        run.Messages.Exists(other => other.Name.StartsWith($"{name} no. ", StringComparison.Ordinal));

    // A retry has the same words as the first attempt.
    private string NumberedQuote(NamedMessage message)
    {
        var earlier = run.Messages.TakeWhile(other => other.Name != message.Name)
            .Count(other => other.From == message.From && other.To == message.To && other.Quote == message.Quote);
        return earlier > 0 ? $"{message.Quote} no. {earlier + 1}" : message.Quote;
    }
}
