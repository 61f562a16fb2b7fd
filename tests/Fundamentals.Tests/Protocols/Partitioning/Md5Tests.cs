using System.Buffers.Binary;
using System.Security.Cryptography;
using Fundamentals.Partitioning;

namespace Fundamentals.Tests.Partitioning;

public sealed class Md5Tests
{
    [Fact]
    public void Of_AnyLength_IsWhatTheFrameworkSays()
    {
        var bytes = new byte[200];
        new Random(1).NextBytes(bytes);

        // Around 56 and 64 bytes the length needs a block more.
        Assert.All(Enumerable.Range(0, bytes.Length), length =>
#pragma warning disable CA5351 // Compared with, not relied on.
            Assert.Equal(BinaryPrimitives.ReadUInt128LittleEndian(MD5.HashData(bytes.AsSpan(0, length))), Md5.Of(bytes.AsSpan(0, length))));
#pragma warning restore CA5351
    }
}
