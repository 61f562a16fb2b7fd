namespace Fundamentals.Transactions;

/// <summary>A key, list element or process name: an integer, or text if <c>Text</c> is not null.</summary>
internal readonly record struct ListValue(long Number, string? Text = null)
{
    public string Bare => Text ?? Number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Gets a key's name in a report, with quotes only around text that looks like a number.</summary>
    public string Name => this == AsNumberIfPossible() ? Bare : ToString();

    public static ListValue Of(string text) => new(0, text);

    /// <summary>Treats "1" as 1, because many database drivers return as text what was written as a number.</summary>
    public ListValue AsNumberIfPossible() =>
        Text is [(>= '0' and <= '9') or '-', ..]
        && long.TryParse(Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
        && number.ToString(CultureInfo.InvariantCulture) == Text
            ? new ListValue(number)
            : this;

    public override string ToString() => Text is null ? Bare : $"\"{Text}\"";
}

/// <summary>The reads and appends of one event, before their keys and values are numbered.</summary>
internal sealed class StepList
{
    /// <summary>Gets the steps. Each has a slice of <see cref="Values"/>: one to append, or those it read.</summary>
    public List<(bool IsAppend, ListValue Key, int First, int Count)> Steps { get; } = [];

    public List<ListValue> Values { get; } = [];
}
