using Fundamentals.Charts.Diagrams;
using Fundamentals.Exercises.Challenges;

namespace Fundamentals.Exercises;

/// <summary>
/// A node's durable storage in a challenge. A crash discards the node object, so only what it wrote here survives.
/// </summary>
/// <remarks>
/// Writes are atomic and durable at once. Values are copied in and out, as if serialized, so changing a list after
/// writing it doesn't change the disk.
/// </remarks>
public sealed class NodeDisk
{
    private readonly Dictionary<string, object?> _values = new(StringComparer.Ordinal);

    /// <summary>Gets the number of writes so far. Each stands for one fsync.</summary>
    public int Writes { get; private set; }

    /// <summary>Returns a copy of the value last written under a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="fallback">What to return if the key was never written.</param>
    /// <exception cref="InvalidCastException">The stored value has another type.</exception>
    public T Read<T>(string key, T fallback)
    {
        ArgumentNullException.ThrowIfNull(key);
        if (!_values.TryGetValue(key, out var value))
            return fallback;
        if (value is T || (value is null && default(T) is null))
            return (T)DeepCopy.Of(value)!;
        var stored = value is null ? "null" : $"a value of type {TypeNames.Of(value.GetType())}";
        throw new InvalidCastException(
            $"The key \"{key}\" holds {stored}, but was read as {TypeNames.Of(typeof(T))}. "
            + "Give Read the type that you wrote, as in Read<long>(key, 0).");
    }

    /// <summary>Stores a copy of a value, replacing any earlier value for the key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">Plain data: numbers, strings, records and collections of them.</param>
    /// <exception cref="NotSupportedException">The value contains a delegate, a lazy query or a node.</exception>
    public void Write<T>(string key, T value)
    {
        ArgumentNullException.ThrowIfNull(key);
        _values[key] = DeepCopy.Of(value);
        Writes++;
    }
}
