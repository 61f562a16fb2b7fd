using System.Globalization;
using System.Runtime.CompilerServices;

namespace Fundamentals.Notebooks.Display;

/// <summary>
/// The text that a value has of its own, by which it is shown everywhere: numbers with all their digits, whatever the
/// culture, and what the author of the type made it say.
/// </summary>
internal static class OwnText
{
    /// <summary>Gets the text of a value; null for what is shown by its members or items.</summary>
    public static string? Of(object? value)
    {
        if (value is null or DBNull)
            return "null";
        if (value is string own)
            return own;
        var type = value.GetType();
        if (ChosenForms.Has(type, MimeBundle.PlainText))
            return (string?)Ask(() => ChosenForms.Write(value, MimeBundle.PlainText));
        if (!Has(type))
            return null;
        var text = (string?)Ask(() => Write(value));
        // Some types say nothing, or only their own name; what is made to be formatted may be empty, as a text may.
        return value is IFormattable or Delegate || XmlNodes.Is(type) || text?.Length > 0 && text != type.ToString() ? text : null;
    }

    /// <summary>Tells whether the values of a type have a text of their own, as a rule.</summary>
    public static bool Has(Type type) => XmlNodes.Is(type) || !IsMadeOfParts(type)
        && (typeof(IFormattable).IsAssignableFrom(type) || typeof(Delegate).IsAssignableFrom(type) || IsWritten(type) || IsAwaited(type));

    /// <summary>Tells whether the author of a type said how it wants to be read; a record's ToString is the compiler's.</summary>
    public static bool IsWritten(Type type) =>
        type.GetMethod(nameof(ToString), Type.EmptyTypes) is { } method
        && method.DeclaringType != typeof(object)
        && method.DeclaringType != typeof(ValueType)
        && !method.IsDefined(typeof(CompilerGeneratedAttribute), inherit: false)
        && !type.Name.StartsWith("<>", StringComparison.Ordinal);

    /// <summary>Asks a value for something. What it throws is its answer, as text, unless the cell is being stopped.</summary>
    public static object? Ask(Func<object?> question)
    {
        try
        {
            return question();
        }
#pragma warning disable CA1031 // It may throw anything, and the rest is shown all the same.
        catch (Exception e) when (e is not (OperationCanceledException or ThreadInterruptedException))
#pragma warning restore CA1031
        {
            return $"{e.GetType().Name}: {e.Message}";
        }
    }

    // Their text names the types of what they hold.
    private static bool IsMadeOfParts(Type type) => typeof(ITuple).IsAssignableFrom(type) || Sequence.IsPair(type) || Sequence.Is(type);

    // In ISO 8601, since whether the day or the month comes first is a matter of culture, and with fractions.
    private static string? Write(object value) => value switch
    {
        DateTime time => time.ToString("yyyy-MM-dd HH:mm:ss.FFFFFFFK", CultureInfo.InvariantCulture),
        DateTimeOffset time => time.ToString("yyyy-MM-dd HH:mm:ss.FFFFFFFzzz", CultureInfo.InvariantCulture),
        DateOnly date => date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
        TimeOnly time => time.ToString("HH:mm:ss.FFFFFFF", CultureInfo.InvariantCulture),
        IFormattable formattable => formattable.ToString(null, CultureInfo.InvariantCulture),
        _ when XmlNodes.Is(value.GetType()) => XmlNodes.MarkupOf(value),
        _ when IsAwaited(value.GetType()) => WriteAwaited(value),
        // XML and JSON nodes indent with the system's line ending, but a saved output must be the same everywhere.
        _ => value.ToString()?.Replace(Environment.NewLine, "\n", StringComparison.Ordinal),
    };

    // Asked for its result, a task would wait for it.
    private static bool IsAwaited(Type type) => typeof(Task).IsAssignableFrom(type) || type == typeof(ValueTask)
        || type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ValueTask<>)
        || type.GetInterface(typeof(IAsyncEnumerable<>).FullName!) is not null;

    private static string WriteAwaited(object value)
    {
        return Is(nameof(Task.IsCompleted)) switch
        {
            null => "An asynchronous sequence. Use await foreach to enumerate it.",
            false => "A task that has not completed. Use await to wait for it.",
            true when Is(nameof(Task.IsFaulted)) == true => "A task that failed. Use await to see its exception.",
            true => "A completed task. Use await to get its result.",
        };

        bool? Is(string state) => value.GetType().GetProperty(state)?.GetValue(value) as bool?;
    }
}
