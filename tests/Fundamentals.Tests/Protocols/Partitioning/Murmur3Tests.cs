using Fundamentals.Partitioning;
using Fundamentals.Tests.Anchors;

namespace Fundamentals.Tests.Partitioning;

public sealed class Murmur3Tests
{
    [Theory, MemberData(nameof(CassandraTokens.All), MemberType = typeof(CassandraTokens))]
    public void CassandraToken_PublishedKey_IsItsToken(string hexadecimal, long token) =>
        Assert.Equal(token, Murmur3.CassandraToken(Convert.FromHexString(hexadecimal)));

    [Fact]
    public void CassandraToken_NoBytes_IsTheLeastNumber() => Assert.Equal(long.MinValue, Murmur3.CassandraToken([]));

    // Cassandra's hash of ASCII is the standard one. The keys above have at most 8 bytes in their tail.
    [Fact]
    public void CassandraToken_TextWithALongTail_IsTheStandardHash() => Assert.Equal(
        unchecked((long)0xE34BBC7BBC071B6C),
        Murmur3.CassandraToken("The quick brown fox jumps over the lazy dog"u8));
}
