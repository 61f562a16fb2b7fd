using System.Runtime.CompilerServices;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>
/// Reports a cryptographic object that is about to generate a key or IV because it was never given one.
/// </summary>
/// <remarks>Matches by name, because the browser does not ship these types.</remarks>
internal static class KeyHazards
{
    public const string Replacement = "fixed keys and IVs, and HMACSHA256 for signatures";

    private static readonly ConditionalWeakTable<object, object?> Keyless = [];

    public static bool IsAsymmetric(ReadOnlySpan<char> type) =>
        type is "RSA" or "DSA" or "ECDsa" or "ECDiffieHellman" or "ECAlgorithm" or "AsymmetricAlgorithm"
            or "RSACryptoServiceProvider";

    /// <summary>Tells whether a member of a key pair draws random numbers even if the key is fixed.</summary>
    public static bool IsAlwaysRandom(string member) =>
        member.EndsWith(".Create", StringComparison.Ordinal)
        || member.Contains("ExportEncrypted", StringComparison.Ordinal)
        || member is "RSA.Encrypt" or "RSA.TryEncrypt" or "ECAlgorithm.GenerateKey"
        || (Hazards.TypeOf(member) is "ECDsa" or "DSA" && member.Contains("Sign", StringComparison.Ordinal));

    /// <summary>Follows a key pair, also outside a simulation, and tells whether this use generates it.</summary>
    public static bool Generates(string member, object algorithm)
    {
        if (member.Split('.')[^1] is "Create" or "Create()" or "new RSACryptoServiceProvider")
        {
            // Creating a key of a given size or curve in a simulation has a warning of its own.
            if (Simulation.Current is null || !IsAlwaysRandom(member))
                Keyless.TryAdd(algorithm, null);
            return false;
        }

        var imports = member.Contains(".Import", StringComparison.Ordinal)
            || member.EndsWith(".FromXmlString", StringComparison.Ordinal);
        return Keyless.Remove(algorithm) && !imports;
    }

    public static Hazard FirstUse(string member) => Hazard.Unseeded($"the key that {member} generates", Replacement);

    public static Hazard? OfSymmetric(string member, object algorithm)
    {
        var name = member[(member.IndexOf('.') + 1)..];
        var lacksKey = (PrivateFields.Get(algorithm, "KeyValue") ?? PrivateFields.Get(algorithm, "_keyBox")) is null;
        var lacksIV = PrivateFields.Get(algorithm, "IVValue") is null;
        return name switch
        {
            "GenerateKey" or "GenerateIV" => Hazard.Unseeded(member, Replacement),
            "IV" => lacksIV ? Hazard.Unseeded(member, Replacement) : null,
            _ when lacksKey => FirstUse(member),
            "CreateEncryptor()" when lacksIV => Hazard.Unseeded($"the IV that {member} generates", Replacement),
            "CreateEncryptor()" => OfPadding(PrivateFields.Get(algorithm, "PaddingValue")),
            _ => null,
        };
    }

    public static Hazard? OfPadding(object? padding) => padding?.ToString() switch
    {
        "Pss" => Hazard.Unseeded("an RSA signature with PSS padding", Replacement),
        "ISO10126" => Hazard.Unseeded("ISO 10126 padding", "PKCS #7 padding"),
        _ => null,
    };
}
