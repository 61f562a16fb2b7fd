namespace Fundamentals.Simulator;

/// <summary>A message from one node or client to another.</summary>
/// <param name="Id">The message ID. A duplicate made by the network has the same ID as the original.</param>
/// <param name="From">The sender's name.</param>
/// <param name="To">The receiver's name.</param>
/// <param name="Body">The payload. The sender and receiver share this object, so it should be immutable.</param>
/// <param name="Request">The request ID, which a request and its responses share, or 0 for a one-way message.</param>
public sealed record Message(long Id, string From, string To, object Body, long Request = 0)
{
    /// <summary>
    /// Gets the payload. A union travels as its case, so match this against a case, or use <see cref="Is"/>.
    /// </summary>
    public object Body { get; init => field = Unions.Unwrap(value)!; } = Unions.Unwrap(Body)!;

    /// <summary>Says whether the body has a type, or is a case of that union.</summary>
    /// <typeparam name="T">The type, such as a union for an exhaustive <c>switch</c>.</typeparam>
    /// <param name="body">The body as that type.</param>
    public bool Is<T>([MaybeNullWhen(false)] out T body) => Unions.Is(Body, out body);

    /// <summary>Returns the sender, receiver and body as text.</summary>
    public override string ToString() => $"{From} → {To}: {LabelOf(Body)}";

    /// <summary>Returns the text that diagrams and trace tables show for a message body.</summary>
    /// <param name="body">The body. Its <c>ToString()</c> is used unless it implements <see cref="ILabeled"/>.</param>
    public static string LabelOf(object body) => Unions.Unwrap(body) switch
    {
        ILabeled labeled => labeled.Label,
        var other => Unions.TextOf(other) ?? "",
    };

    internal static void RequireBody(object? body)
    {
        if (Unions.Unwrap(body) is null)
            throw new ArgumentNullException(nameof(body), "A message cannot be null. To represent a missing value, send an empty string or a record of your own.");
    }
}

/// <summary>A message body that diagrams and trace tables show with a label other than its <c>ToString()</c>.</summary>
public interface ILabeled
{
    /// <summary>Gets the label. Diagrams truncate it after 32 characters.</summary>
    string Label { get; }
}

/// <summary>A message body whose type says too little about it, such as an HTTP request.</summary>
public interface INamedBody
{
    /// <summary>Gets what verdicts and aimed faults call it.</summary>
    string Name { get; }

    /// <summary>Gets whether it's a response that says the server failed.</summary>
    bool IsError => false;
}
