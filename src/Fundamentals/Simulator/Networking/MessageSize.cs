namespace Fundamentals.Networking;

/// <summary>A message body that knows its size.</summary>
public interface ISized
{
    /// <summary>Gets the body's size on the wire, in bytes. Must not be negative.</summary>
    int Bytes { get; }
}

/// <summary>Computes message sizes, which matter on links with limited bandwidth.</summary>
public static class MessageSize
{
    /// <summary>The header bytes that are added to every body: IPv4 (20), TCP (20) and Ethernet (18).</summary>
    public const int Overhead = 58;

    /// <summary>The size in bytes that is assumed for a body of unknown size.</summary>
    public const int UnknownBody = 100;

    /// <summary>
    /// Returns a message's size in bytes: <see cref="Overhead"/> plus the size of the body. That is
    /// <see cref="ISized.Bytes"/>, the length of a byte array, the UTF-8 length of a string, or otherwise
    /// <see cref="UnknownBody"/>.
    /// </summary>
    /// <param name="body">The body.</param>
    public static int Of(object body)
    {
        ArgumentNullException.ThrowIfNull(body);
        return Overhead + Unions.Unwrap(body) switch
        {
            ISized sized => sized.Bytes,
            byte[] bytes => bytes.Length,
            string text => Encoding.UTF8.GetByteCount(text),
            _ => UnknownBody,
        };
    }
}
