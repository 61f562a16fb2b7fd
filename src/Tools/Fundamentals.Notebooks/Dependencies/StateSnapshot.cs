using System.ComponentModel;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Dependencies;

/// <summary>
/// A record of every field that a cell's variables can reach. Comparing two shows whether other code mutated them.
/// </summary>
/// <remarks>It reads fields only, so taking one runs none of the user's code.</remarks>
internal sealed class StateSnapshot
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<Type, FieldInfo[]> Fields = [];

    // What a suspended async method of .NET's own keeps. Even GetType throws for it.
    private static readonly Type? Continuation = Type.GetType("System.Runtime.CompilerServices.Continuation");

    private readonly List<object?> _values = [];
    private readonly HashSet<object> _visited = new(ReferenceEqualityComparer.Instance);
    private readonly Queue<object> _pending = [];
    private readonly int _limit;
    private bool _isOpaque;

    /// <summary>Takes a snapshot.</summary>
    /// <param name="submissions">The objects whose fields are the cell's variables.</param>
    /// <param name="limit">How many values to read before giving up.</param>
    public StateSnapshot(IEnumerable<object> submissions, int limit)
    {
        _limit = limit;
        foreach (var submission in submissions)
        {
            _isOpaque |= HasStaticState(submission.GetType());
            _pending.Enqueue(submission);
        }

        while (!_isOpaque && _pending.TryDequeue(out var next))
            ReadContents(next);
        _visited.Clear();
        _pending.Clear();
        if (_isOpaque)
            _values.Clear();
    }

    /// <summary>Gets a value indicating whether the state is too large to read, or partly hidden in native code or statics.</summary>
    public bool IsOpaque => _isOpaque;

    /// <summary>Tells whether both snapshots are complete and the same.</summary>
    public bool Matches(StateSnapshot other) =>
        !_isOpaque && !other._isOpaque && _values.Count == other._values.Count
        && _values.Zip(other._values).All(pair => AreSame(pair.First, pair.Second));

    private static bool AreSame(object? before, object? after) => before switch
    {
        Bytes bytes => after is Bytes others && bytes.Content.AsSpan().SequenceEqual(others.Content),
        double number => after is double other && BitConverter.DoubleToInt64Bits(number) == BitConverter.DoubleToInt64Bits(other),
        ValueType or string => before.Equals(after),
        _ => ReferenceEquals(before, after),
    };

    private void ReadContents(object value)
    {
        if (value is Delegate function)
        {
            foreach (var part in function.GetInvocationList())
                Record(part.Target);
        }
        else if (value is Array array)
        {
            ReadElements(array);
        }
        else
        {
            foreach (var field in Fields.GetValue(value.GetType(), StateOf))
                Record(field.GetValue(value));
        }
    }

    private void ReadElements(Array array)
    {
        if (array.GetType().GetElementType()!.IsPrimitive)
        {
            var bytes = new byte[Buffer.ByteLength(array)];
            Buffer.BlockCopy(array, 0, bytes, 0, bytes.Length);
            _values.Add(new Bytes(bytes));
            return;
        }

        _isOpaque |= _values.Count + array.LongLength > _limit;
        for (var elements = array.GetEnumerator(); !_isOpaque && elements.MoveNext();)
            Record(elements.Current);
    }

    private void Record(object? value)
    {
        if (Continuation?.IsInstanceOfType(value) is true)
        {
            _isOpaque = true;
            return;
        }

        _isOpaque |= _values.Count >= _limit || value is nint or nuint or Pointer or SafeHandle;
        if (value is ValueType && value.GetType() is { IsPrimitive: false, IsEnum: false } type)
        {
            // Reflection sees only the first element of an inline array.
            _isOpaque |= type.IsDefined(typeof(InlineArrayAttribute), inherit: false);
            _values.Add(type);
            ReadContents(value);
            return;
        }

        _values.Add(value);
        if (value is not null && !IsLeaf(value) && _visited.Add(value))
            _pending.Enqueue(value);
    }

    // Runtime plumbing changes on its own, and other cells have their own snapshots.
    private static bool IsLeaf(object value) =>
        value is ValueType or string or MemberInfo or Assembly or Module or Thread or ExecutionContext
            or SynchronizationContext or TaskScheduler
        || (value.GetType() is { IsNested: false } type && ScriptChain.IsCell(type.Assembly)
            && type.Name.StartsWith(ScriptChain.ClassPrefix, StringComparison.Ordinal));

    // An immutable object's caches change nothing that a cell can see.
    private static FieldInfo[] StateOf(Type type) =>
        type.GetCustomAttribute<ImmutableObjectAttribute>(inherit: false) is { Immutable: true }
            ? []
            : InstanceFields(type);

    // An exception's native pointers only describe where it was thrown.
    private static FieldInfo[] InstanceFields(Type type) =>
    [
        .. type.GetFields(Declared | BindingFlags.Instance).Where(field => type != typeof(Exception) || !field.FieldType.IsValueType),
        .. type.BaseType is { } parent ? InstanceFields(parent) : [],
    ];

    // Reading a static field would run its type's initializer early. The compiler's own caches have "<>" in their names.
    private static bool HasStaticState(Type type) =>
        !type.Name.StartsWith('<')
        && (type.GetFields(Declared | BindingFlags.Static).Any(field => !field.IsLiteral && !field.Name.StartsWith("<>", StringComparison.Ordinal))
            || type.GetNestedTypes(Declared).Any(HasStaticState));

    private sealed record Bytes(byte[] Content);
}
