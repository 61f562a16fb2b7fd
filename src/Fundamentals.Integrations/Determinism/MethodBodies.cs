using System.Reflection;
using System.Reflection.Emit;

namespace Fundamentals.Integrations;

/// <summary>Reads the members that a compiled method refers to. What cannot be read or loaded is left out.</summary>
internal static class MethodBodies
{
    private const byte TwoBytePrefix = 0xFE;

    private static readonly Dictionary<short, OpCode> Codes = typeof(OpCodes).GetFields()
        .Select(field => field.GetValue(null)).OfType<OpCode>().ToDictionary(code => code.Value);

    public static IEnumerable<MemberInfo> Of(MethodBase method)
    {
        var il = Try(() => method.GetMethodBody()?.GetILAsByteArray()) ?? [];
        for (var at = 0; at < il.Length;)
        {
            var value = il[at] == TwoBytePrefix ? (short)((TwoBytePrefix << 8) | il[at + 1]) : il[at];
            if (!Codes.TryGetValue(value, out var code))
                yield break;
            at += code.Size;
            if (code.OperandType is OperandType.InlineMethod or OperandType.InlineField or OperandType.InlineType
                && Resolve(method, BitConverter.ToInt32(il, at)) is { } member)
                yield return member;
            at += OperandSize(code.OperandType, il, at);
        }
    }

    /// <summary>Runs reflection that can fail on a missing dependency or a trimmed runtime; null if it does.</summary>
    public static T? Try<T>(Func<T?> reflect)
        where T : class
    {
        try
        {
            return reflect();
        }
        catch (Exception e) when (e is TypeLoadException or IOException or MemberAccessException or ArgumentException
            or NotSupportedException or InvalidOperationException or BadImageFormatException
            or TypeInitializationException or TargetInvocationException or AmbiguousMatchException)
        {
            return null;
        }
    }

    private static MemberInfo? Resolve(MethodBase method, int token) => Try(() => method.Module.ResolveMember(
        token,
        method.DeclaringType?.GetGenericArguments(),
        method.IsGenericMethod ? method.GetGenericArguments() : null));

    private static int OperandSize(OperandType type, byte[] il, int at) => type switch
    {
        OperandType.InlineNone => 0,
        OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
        OperandType.InlineVar => 2,
        OperandType.InlineI8 or OperandType.InlineR => 8,
        OperandType.InlineSwitch => sizeof(int) * (1 + BitConverter.ToInt32(il, at)),
        _ => 4,
    };
}
