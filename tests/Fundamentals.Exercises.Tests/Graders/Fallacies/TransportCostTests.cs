using System.IO.Compression;

namespace Fundamentals.Exercises.Tests.Fallacies;

public class TransportCostTests
{
    [Fact]
    public void Compress_Anything_CanBeReadAsGzip()
    {
        byte[] bytes = [.. Enumerable.Repeat<byte>(7, 5000)];

        var compressed = TransportCost.Compress(bytes);

        using var read = new MemoryStream();
        using (var gzip = new GZipStream(new MemoryStream(compressed), CompressionMode.Decompress))
            gzip.CopyTo(read);
        Assert.Equal(bytes, read.ToArray());
        Assert.InRange(compressed.Length, 1, 100);
    }
}
