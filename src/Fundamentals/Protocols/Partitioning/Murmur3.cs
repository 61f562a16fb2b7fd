using System.Buffers.Binary;
using System.Numerics;

namespace Fundamentals.Partitioning;

/// <summary>
/// The x64 128-bit variant of MurmurHash3 (Austin Appleby, SMHasher, 2011), as Cassandra computes it.
/// </summary>
/// <remarks>
/// Cassandra's version has a bug that can't be fixed without moving existing data. It sign-extends the bytes after the
/// last full 16-byte block, so a byte of 128 or more flips all higher bits. ASCII keys and keys whose length is a
/// multiple of 16 bytes aren't affected.
/// </remarks>
internal static class Murmur3
{
    private const int BlockBytes = 16;
    private const ulong C1 = 0x87C37B91114253D5;
    private const ulong C2 = 0x4CF5AD432745937F;

    /// <summary>
    /// Returns a partition key's token in Cassandra's Murmur3Partitioner: the first half of its hash, as a signed
    /// number. The minimum token is reserved for the empty key, so a hash with that value becomes the maximum. Doesn't
    /// allocate.
    /// </summary>
    /// <param name="key">
    /// The key as Cassandra serializes it: UTF-8 for text and big-endian for numbers. In a composite key, each column
    /// is preceded by its two-byte length and followed by a zero byte.
    /// </param>
    public static long CassandraToken(ReadOnlySpan<byte> key)
    {
        if (key.IsEmpty)
            return long.MinValue;
        var token = (long)FirstHalf(key);
        return token == long.MinValue ? long.MaxValue : token;
    }

    private static ulong FirstHalf(ReadOnlySpan<byte> data)
    {
        ulong h1 = 0, h2 = 0;
        var rest = data;
        for (; rest.Length >= BlockBytes; rest = rest[BlockBytes..])
        {
            h1 ^= Mix1(BinaryPrimitives.ReadUInt64LittleEndian(rest));
            h1 = ((BitOperations.RotateLeft(h1, 27) + h2) * 5) + 0x52DCE729;
            h2 ^= Mix2(BinaryPrimitives.ReadUInt64LittleEndian(rest[8..]));
            h2 = ((BitOperations.RotateLeft(h2, 31) + h1) * 5) + 0x38495AB5;
        }

        h2 ^= Mix2(Tail(rest.Length > 8 ? rest[8..] : []));
        h1 ^= Mix1(Tail(rest.Length > 8 ? rest[..8] : rest));

        h1 ^= (ulong)data.Length;
        h2 ^= (ulong)data.Length;
        h1 += h2;
        h2 += h1;
        return Finish(h1) + Finish(h2);
    }

    /// <summary>Reads up to 8 sign-extended bytes as a little-endian number, or 0 if there are none.</summary>
    private static ulong Tail(ReadOnlySpan<byte> bytes)
    {
        ulong number = 0;
        for (var index = 0; index < bytes.Length; index++)
            number ^= (ulong)(sbyte)bytes[index] << (8 * index);
        return number;
    }

    private static ulong Mix1(ulong k) => BitOperations.RotateLeft(k * C1, 31) * C2;

    private static ulong Mix2(ulong k) => BitOperations.RotateLeft(k * C2, 33) * C1;

    private static ulong Finish(ulong h)
    {
        h = (h ^ (h >> 33)) * 0xFF51AFD7ED558CCD;
        h = (h ^ (h >> 33)) * 0xC4CEB9FE1A85EC53;
        return h ^ (h >> 33);
    }
}
