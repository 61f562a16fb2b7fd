using System.Collections;
using System.Reflection;
using Fundamentals.Charts.Diagrams;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Challenges;

/// <summary>A field of a learner's node, as text.</summary>
internal readonly record struct OwnField(string Name, string Value);

/// <summary>Reads the fields that a learner's node declares, so that the debugger shows them without their help.</summary>
internal sealed class OwnFields(Type type)
{
    private const int MaxFields = 16;
    private const int MaxLength = 60;
    private const int ComparedItems = 6;

    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly List<Reader> _readers = [.. FieldsOf(type).Take(MaxFields).Select(field => new Reader(field))];
    private OwnField[]? _latest;

    public Type Type => type;

    /// <summary>Returns the node's fields, or null if they're the same as last time.</summary>
    public OwnField[]? ReadIfChanged(object node)
    {
        OwnField[] fields = [.. _readers.Select(reader => reader.Read(node))];
        return _latest is not null && fields.SequenceEqual(_latest) ? null : _latest = fields;
    }

    // This leaves out timers, callbacks and what the tester passed in.
    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null || type.Assembly == typeof(Protocol).Assembly || type.Assembly == typeof(OwnFields).Assembly
            ? []
            : FieldsOf(type.BaseType).Concat(type.GetFields(Declared).Where(field => IsData(field.FieldType)));

    private static bool IsData(Type type) => type != typeof(NodeDisk) && type != typeof(Peers) && type != typeof(IDisposable)
        && !type.IsAssignableTo(typeof(Delegate)) && !type.IsAssignableTo(typeof(IStateMachine));

    private static bool IsPlain(Type type) => type == typeof(string) || type.GetMethod("<Clone>$") is not null
        || (type.IsValueType && type.GenericTypeArguments.All(IsPlain));

    // Enumerating anything else could throw, as a default ImmutableArray does, or never end.
    private static bool IsCollection(Type type) => type.IsArray || type.Namespace == "System.Collections.Generic";

    private static int Count(IEnumerable items) => (items as ICollection)?.Count ?? items.Cast<object?>().Count();

    /// <summary>Writes a field only when it has changed, because doing so after every handler is slow in a browser.</summary>
    private sealed class Reader(FieldInfo field)
    {
        // A record can change in place, but those in a collection, such as log entries, are taken to be immutable.
        private readonly bool _isComparable = field.FieldType.IsAssignableTo(typeof(IEnumerable))
            ? field.FieldType == typeof(string) || (field.FieldType.GenericTypeArguments is [_, ..] items && items.All(IsPlain))
            : field.FieldType.IsValueType && IsPlain(field.FieldType);

        private List<object?>? _seen;
        private OwnField _text;

        public OwnField Read(object node)
        {
            var value = field.GetValue(node);
            List<object?> now = value is IEnumerable items && IsCollection(value.GetType())
                ? [Count(items), .. items.Cast<object?>().Take(ComparedItems)]
                : [value];
            if (_isComparable && _seen is not null && now.SequenceEqual(_seen))
                return _text;
            _seen = now;

            // The compiler names a property's field <Name>k__BackingField.
            var name = Words.Name(field.Name.TrimStart('<').Split('>')[0]);
            return _text = new OwnField(name, Font.Clean(MessageText.Value(value), MaxLength));
        }
    }
}
