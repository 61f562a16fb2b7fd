using System.Buffers.Binary;
using System.Numerics;

namespace Fundamentals.Partitioning;

/// <summary>
/// MD5 (Rivest, RFC 1321, 1992), which memcached clients use to spread keys. It is implemented here because .NET has no
/// MD5 in the browser. Don't use it for security.
/// </summary>
internal static class Md5
{
    private const int BlockSize = 64;
    private const int LengthSize = 8;

    private static readonly uint[] Sines = [.. Enumerable.Range(1, BlockSize).Select(i => (uint)(Math.Abs(Math.Sin(i)) * (1L << 32)))];
    private static readonly int[] Shifts = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];

    /// <summary>Returns the digest as a little-endian number. Doesn't allocate.</summary>
    public static UInt128 Of(ReadOnlySpan<byte> bytes)
    {
        Span<uint> state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476];
        var rest = bytes;
        for (; rest.Length >= BlockSize; rest = rest[BlockSize..])
            ProcessBlock(state, rest);

        // Pad with a 1 bit, zeros and the length in bits, which takes one or two final blocks.
        Span<byte> end = stackalloc byte[2 * BlockSize];
        end.Clear();
        rest.CopyTo(end);
        end[rest.Length] = 0x80;
        var size = rest.Length < BlockSize - LengthSize ? BlockSize : 2 * BlockSize;
        BinaryPrimitives.WriteInt64LittleEndian(end[(size - LengthSize)..], bytes.Length * 8L);
        for (var at = 0; at < size; at += BlockSize)
            ProcessBlock(state, end[at..]);
        return new UInt128(((ulong)state[3] << 32) | state[2], ((ulong)state[1] << 32) | state[0]);
    }

    private static void ProcessBlock(Span<uint> state, ReadOnlySpan<byte> block)
    {
        var (a, b, c, d) = (state[0], state[1], state[2], state[3]);
        for (var i = 0; i < BlockSize; i++)
        {
            var (mixed, word) = (i / 16) switch
            {
                0 => ((b & c) | (~b & d), i),
                1 => ((d & b) | (~d & c), (5 * i) + 1),
                2 => (b ^ c ^ d, (3 * i) + 5),
                _ => (c ^ (b | ~d), 7 * i),
            };
            var sum = a + mixed + Sines[i] + BinaryPrimitives.ReadUInt32LittleEndian(block[(word % 16 * sizeof(uint))..]);
            (a, d, c, b) = (d, c, b, b + BitOperations.RotateLeft(sum, Shifts[(i / 16 * 4) + (i % 4)]));
        }

        state[0] += a;
        state[1] += b;
        state[2] += c;
        state[3] += d;
    }
}
