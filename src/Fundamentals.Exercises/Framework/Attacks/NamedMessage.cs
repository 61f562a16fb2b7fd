using Fundamentals.Charts.Diagrams;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Fundamentals.Tracing;

namespace Fundamentals.Exercises.Attacks;

/// <summary>A message under a name that another run of the scenario, or of an edit of it, would give it too.</summary>
/// <param name="Flight">Its journey.</param>
/// <param name="Name">
/// Such as <c>Shop's “Reserve” no. 2 to Warehouse</c>. A response is named after its request, because a fix often
/// changes what it says.
/// </param>
/// <param name="IsResponse">Whether it answers a call.</param>
/// <param name="Aim">What <see cref="Fault.LoseMessage"/> would call it in this run.</param>
internal sealed record NamedMessage(Flight Flight, string Name, bool IsResponse, (string? Text, int Number) Aim)
{
    public string From => Flight.Message.From;

    public string To => Flight.Message.To;

    public TimeSpan SentAt => Flight.Sent.At;

    /// <summary>Gets when it arrives, or would have if it weren't lost.</summary>
    public TimeSpan DueAt => Flight.End?.At ?? SentAt;

    /// <summary>Gets the words on its arrow.</summary>
    public string Quote => $"“{Words.Body(Flight.Message)}”";

    /// <summary>Gets what it has in common with messages that differ only in their numbers or other contents.</summary>
    public required string Kind { get; init; }

    public static List<NamedMessage> In(Trace trace)
    {
        var namer = new Namer();
        var sent = Flights.Of(trace).Where(flight => !flight.IsCopy && flight.Message.From != flight.Message.To);
        return [.. sent.Select(namer.Name)];
    }

    /// <summary>Gets when a node sends or handles it, or null if that node does neither.</summary>
    public TimeSpan? TimeAt(string node)
    {
        if (From == node)
            return SentAt;
        return To == node && Flight.Arrived ? DueAt : null;
    }

    public ScheduledFault Strike(FaultKind kind, TimeSpan length = default) =>
        new(Fault.Aimed(kind, From, To, length, Aim.Text, Aim.Number), TimeSpan.Zero);

    private sealed class Namer
    {
        private readonly Dictionary<(string From, string To, string Series), int> _counts = [];
        private readonly Dictionary<long, (string Caller, string Quote, string Kind)> _requests = [];

        public NamedMessage Name(Flight flight)
        {
            var message = flight.Message;
            var text = Fault.NameOf(message.Body);
            var steadyText = RandomIds.Mask(text);
            var numberOnLink = Count(message, "any");
            var numberWithText = Count(message, $"text {text}");

            // A random key differs in the next run, so only the message's position can identify it.
            var aim = steadyText == text ? (text, numberWithText) : ((string?)null, numberOnLink);
            if (_requests.TryGetValue(message.Request, out var request) && request.Caller == message.To)
            {
                var response = Numbered(message, "response", series: $"response {request.Quote}");
                var name = $"{message.From}'s {response} to {message.To}'s {request.Quote}";
                return new(flight, name, IsResponse: true, aim) { Kind = $"response to {request.Kind}" };
            }

            var quote = Numbered(message, $"“{Words.Text(steadyText)}”", series: $"request {Words.Text(steadyText)}");
            var kind = $"{WithoutDigits(steadyText)} from {message.From} to {message.To}";
            if (message.Request > 0)
                _requests.TryAdd(message.Request, (message.From, quote, kind));
            return new(flight, $"{message.From}'s {quote} to {message.To}", IsResponse: false, aim) { Kind = kind };
        }

        private static string WithoutDigits(string text) => text.AsSpan().ContainsAnyInRange('0', '9')
            ? string.Concat(text.Where(letter => !char.IsAsciiDigit(letter)))
            : text;

        private string Numbered(Message message, string words, string series)
        {
            var number = Count(message, series);
            return number > 1 ? $"{words} no. {number}" : words;
        }

        private int Count(Message message, string series)
        {
            var key = (message.From, message.To, series);
            _counts[key] = _counts.GetValueOrDefault(key) + 1;
            return _counts[key];
        }
    }
}
