namespace Fundamentals.Networking;

/// <summary>An installed rule. Disposing it uninstalls the rule.</summary>
internal sealed class InstalledRule(List<InstalledRule> rules, IDeliveryRule rule, RandomStream random) : IDisposable
{
    public DeliveryDecision? Decide(Message message) => rule.Decide(message, random);

    public void Dispose() => rules.Remove(this);
}

/// <summary>Adapts a function to a rule.</summary>
internal sealed class FunctionRule(Func<Message, DeliveryDecision?> decide) : IDeliveryRule
{
    public DeliveryDecision? Decide(Message message, RandomStream random) => decide(message);
}
