using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Judges a member that is reached through <c>dynamic</c>, where the probe sees only the receiver.</summary>
internal static class DynamicHazards
{
    private static readonly HashSet<string> NeedMoreThanTheReceiver =
    [
        .. from words in ProbedMembers.Lines()
           where words[0] is "outcome" or "argument" or "result"
           from name in words[2..]
           select $"{words[1]}.{name}",
    ];

    public static Hazard Unchecked(string member) =>
        Hazard.Unchecked($"{member} through dynamic", "a cast to the static type, so that the call can be checked");

    public static Hazard? Of(string name, object receiver)
    {
        var type = receiver.GetType();
        if (name == nameof(GetHashCode))
            return HashHazards.Of(type);
        if (Hazards.OfObject(receiver) is { } hazard)
            return hazard;
        if (name.StartsWith("Execute", StringComparison.Ordinal) && SqlHazards.IsCommand(receiver))
            return SqlHazards.OfCommand(receiver);
        for (var owner = type; owner is not null; owner = owner.BaseType)
        {
            var label = $"{owner.Name.Split('`')[0]}.{name}";
            if (ProbedMembers.IsOpaque(owner))
                return Hazards.Always(label);
            if (NeedMoreThanTheReceiver.Contains($"{owner.Namespace}.{label}"))
                return Unchecked(label);
        }

        return null;
    }
}
