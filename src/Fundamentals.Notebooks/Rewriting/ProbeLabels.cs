namespace Fundamentals.Notebooks.Rewriting;

/// <summary>The facts about one use of a member that decide its probes, in a cell or in a library.</summary>
internal readonly record struct UseShape(
    bool IsConstructor,
    bool IsStatic,
    bool HasReceiver,
    bool IsBare,
    bool HasListedParameter,
    bool IsAssigned,
    bool IsBaseCall);

/// <summary>The name under which a use reports its receiver, its listed arguments and its result.</summary>
internal sealed record ProbeLabels(string? Receiver, string? Argument, string? Result)
{
    /// <summary>Applies the kinds that <see cref="ProbeSet"/> describes; null if none of them matches.</summary>
    /// <param name="use">The form of the use.</param>
    /// <param name="labelOf">Gets the member's label if it is listed with a kind, or else null.</param>
    public static ProbeLabels? For(UseShape use, Func<string, string?> labelOf)
    {
        if (labelOf("any") is { } any)
            return use.HasReceiver ? new(any, null, null) : use.IsAssigned ? null : new(null, null, any);
        if (use.IsAssigned)
            return labelOf("assigned") is { } assigned ? new(assigned, null, null) : null;

        var outcome = use.HasListedParameter ? labelOf("outcome") : null;
        var argument = use.HasListedParameter ? outcome ?? labelOf("argument") : null;
        var bare = use.IsBare && labelOf("bare") is { } name ? name + "()" : null;
        var receiver = use.HasReceiver ? bare ?? labelOf("receiver") : null;
        if (use.IsBaseCall && labelOf("base") is not null)
            (receiver, argument) = (AsBase(receiver), AsBase(argument));
        var result = use.IsConstructor
            ? labelOf("new") ?? bare ?? outcome
            : outcome ?? labelOf("result") ?? (use.IsStatic ? labelOf("static") ?? bare : null);
        return (receiver ?? argument ?? result) is null ? null : new(receiver, argument, result);
    }

    private static string? AsBase(string? label) => label is null ? null : $"base.{label}";
}
