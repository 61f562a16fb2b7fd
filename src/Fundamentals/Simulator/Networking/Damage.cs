namespace Fundamentals.Networking;

/// <summary>A message body that defines how the network corrupts it.</summary>
public interface IDamageable
{
    /// <summary>Returns a corrupted copy.</summary>
    /// <param name="random">The source of randomness for choosing what to corrupt.</param>
    object Damaged(RandomStream random);
}

/// <summary>Replaces a corrupted message body whose type <see cref="Damage"/> doesn't know how to corrupt.</summary>
/// <param name="Original">The body that was sent.</param>
public sealed record DamagedBody(object Original);

/// <summary>Corrupts message bodies.</summary>
public static class Damage
{
    /// <summary>
    /// Returns a corrupted copy of a body. An <see cref="IDamageable"/> corrupts itself, a byte array has one bit
    /// flipped, and a string has one character replaced. Anything else, including an empty array or string, is wrapped
    /// in a <see cref="DamagedBody"/>, which the receiver won't recognize.
    /// </summary>
    /// <param name="body">The original body, which isn't modified.</param>
    /// <param name="random">The source of randomness for choosing what to corrupt.</param>
    public static object To(object body, RandomStream random)
    {
        ArgumentNullException.ThrowIfNull(random);
        return body switch
        {
            IDamageable damageable => damageable.Damaged(random),
            byte[] { Length: > 0 } bytes => FlipBit(bytes, random),
            string { Length: > 0 } text => ReplaceCharacter(text, random),
            _ => new DamagedBody(body),
        };
    }

    private static byte[] FlipBit(byte[] bytes, RandomStream random)
    {
        byte[] damaged = [.. bytes];
        var bit = random.Next(8);
        damaged[random.Next(damaged.Length)] ^= (byte)(1 << bit);
        return damaged;
    }

    private static string ReplaceCharacter(string text, RandomStream random)
    {
        var index = random.Next(text.Length);
        return string.Concat(text.AsSpan(0, index), "\uFFFD", text.AsSpan(index + 1));
    }
}
