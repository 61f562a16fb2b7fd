namespace Fundamentals.Playground.Sessions;

/// <summary>Something that the player does. Its text, such as <c>slow.paris.tokyo</c>, is used in links.</summary>
/// <param name="Verb">What to do. <see cref="World.Apply"/> lists the verbs.</param>
/// <param name="Target">A node, a key or a message's ID.</param>
/// <param name="Other">The other end of a link.</param>
internal sealed record PlayerAction(string Verb, string? Target = null, string? Other = null)
{
    /// <exception cref="PlaygroundException">The text has too many parts.</exception>
    public static PlayerAction Parse(string text) => text.Split('.') switch
    {
        [var verb] => new(verb),
        [var verb, var target] => new(verb, target),
        [var verb, var target, var other] => new(verb, target, other),
        _ => throw Unknown(),
    };

    public static PlaygroundException Unknown() => new("This system doesn't have that action.");

    public override string ToString() => string.Join('.', new[] { Verb, Target, Other }.OfType<string>());
}

/// <summary>An action and its virtual time.</summary>
internal sealed record TimedAction(int AtMs, PlayerAction Action);
