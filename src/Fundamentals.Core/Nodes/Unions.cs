namespace Fundamentals.Simulator;

/// <summary>
/// Converts between a union and its cases. A union travels as its case, so that handlers, faults and pictures don't
/// have to know about it.
/// </summary>
internal static class Unions
{
    // Unions can list each other as cases, and objects can refer to each other.
    private const int MaxDepth = 8;

    private const BindingFlags OwnFields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<Type, Case[]> Cases = [];
    private static readonly ConditionalWeakTable<Type, FieldInfo[]> Holders = [];

    /// <summary>Returns a union's innermost case, which may be null, or any other value as it is.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static object? Unwrap(object? value)
    {
        while (value is IUnion union)
            value = union.Value;
        return value;
    }

    /// <summary>Returns a value as a type, which may be a union that has it as a case, or else null.</summary>
    public static object? Convert(object value, Type type) => Convert(value, type, depth: 0);

    /// <summary>Says whether a value has a type, or is a case of that union, and converts it if so.</summary>
    public static bool Is<T>([NotNullWhen(true)] object? value, [MaybeNullWhen(false)] out T converted)
    {
        var match = value is T or null ? value : Convert(value, typeof(T));
        converted = match is null ? default : (T)match;
        return match is not null;
    }

    /// <summary>Converts a value that is known to have a type, or to be a case of that union.</summary>
    public static T Cast<T>(object value) => value is T same ? same : (T)Convert(value, typeof(T))!;

    /// <summary>Returns a value's text, with the case wherever a union would print only its own name.</summary>
    public static string? TextOf(object? value) => TextOf(value, depth: 0);

    /// <summary>Says whether a value is a union that has no <c>ToString</c> of its own.</summary>
    public static bool HidesCase([NotNullWhen(true)] object? value) =>
        value is IUnion && value.ToString() == value.GetType().ToString();

    private static object? Convert(object value, Type type, int depth)
    {
        if (type.IsInstanceOfType(value))
            return value;
        if (depth == MaxDepth)
            return null;
        foreach (var (caseType, constructor) in Cases.GetValue(type, FindCases))
        {
            if (Convert(value, caseType, depth + 1) is { } argument)
                return constructor.Invoke([argument]);
        }

        return null;
    }

    private static Case[] FindCases(Type type)
    {
        var union = Nullable.GetUnderlyingType(type) ?? type;
        if (!union.IsAssignableTo(typeof(IUnion)))
            return [];
        return
        [
            .. from constructor in union.GetConstructors()
            let parameters = constructor.GetParameters()
            where parameters.Length == 1
            let parameter = parameters[0].ParameterType
            select new Case(parameter.IsByRef ? parameter.GetElementType()! : parameter, constructor),
        ];
    }

    private static string? TextOf(object? value, int depth)
    {
        if (HidesCase(value))
            return TextOf(((IUnion)value).Value, depth);
        var text = value?.ToString();
        var holders = text is null || depth == MaxDepth ? [] : HoldersIn(value!);

        // A record or a tuple prints its fields in order.
        foreach (var field in holders)
        {
            if (field.GetValue(value) is { } part && (part is IUnion || HoldersIn(part) is not []))
                text = ReplaceFirst(text!, $"{part}", TextOf(part, depth + 1));
        }

        return text;
    }

    private static string ReplaceFirst(string text, string old, string? replacement)
    {
        var start = text.IndexOf(old, StringComparison.Ordinal);
        return start < 0 ? text : text[..start] + replacement + text[(start + old.Length)..];
    }

    private static FieldInfo[] HoldersIn(object value) => Holders.GetValue(
        value.GetType(), static type => [.. PrintedFieldsOf(type).Where(field => MayHoldUnion(field.FieldType))]);

    private static bool MayHoldUnion(Type type)
    {
        var held = Nullable.GetUnderlyingType(type) ?? type;
        var canBeAnything = held == typeof(object) || held.IsInterface;
        return canBeAnything || held.IsAssignableTo(typeof(IUnion)) || PrintsFields(held);
    }

    private static IEnumerable<FieldInfo> PrintedFieldsOf(Type? type) => type is not null && PrintsFields(type)
        ? PrintedFieldsOf(type.BaseType).Concat(type.GetFields(OwnFields))
        : [];

    private static bool PrintsFields(Type type)
    {
        var isRecord = type.GetMethod("PrintMembers", OwnFields) is not null;
        var isPair = type.IsGenericType && type.GetGenericTypeDefinition() == typeof(KeyValuePair<,>);
        var isAnonymous = type.Name.Contains("AnonymousType", StringComparison.Ordinal);
        return isRecord || isPair || isAnonymous || type.IsAssignableTo(typeof(ITuple));
    }

    private sealed record Case(Type Type, ConstructorInfo Constructor);
}
