using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>
/// Recognizes a library's own pseudorandom generator, whose seed may have come from a listed member long before it runs.
/// </summary>
internal static class Generators
{
    private static readonly string[] NameParts = ["Random", "Rng", "Twister", "Xor", "Xoshiro", "Pcg", "Lcg", "SplitMix"];

    /// <summary>Tells whether a method scrambles and stores state, and it or its type is named like a generator.</summary>
    public static bool Advances(MethodDefinition method) =>
        !method.IsConstructor
        && (method.Name.StartsWith("Next", StringComparison.Ordinal)
            || IsNamed(method.DeclaringType) || IsNamed(method.DeclaringType.BaseType))
        && Has(method, Code.Stfld, Code.Stsfld, Code.Stelem_I4, Code.Stelem_I8)
        && (Has(method, Code.Xor) || (Has(method, Code.Mul) && IsNamed(method.DeclaringType)));

    private static bool IsNamed(TypeReference? type) =>
        type is not null && Array.Exists(NameParts, part => type.Name.Contains(part, StringComparison.Ordinal));

    private static bool Has(MethodDefinition method, params Code[] codes) =>
        method.Body.Instructions.Any(instruction => codes.Contains(instruction.OpCode.Code));
}
