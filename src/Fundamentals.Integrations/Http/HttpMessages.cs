using System.Text;
using System.Text.Json;
using Fundamentals.Networking;
using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>An HTTP request as it crosses the simulated network.</summary>
/// <param name="Method">Such as GET.</param>
/// <param name="Path">Path and query, such as <c>/stock/7?fresh=true</c>.</param>
/// <param name="Payload">Headers and body.</param>
/// <param name="Port">The port asked for, from 1 to 65535.</param>
public sealed record HttpCall(string Method, string Path, HttpPayload Payload, int Port = 80) : ISized, INamedBody
{
    /// <summary>Gets how many bytes it takes as HTTP/1.1: request line, headers, an empty line, and the body.</summary>
    public int Bytes => $"{Method}  HTTP/1.1\r\n\r\n".Length + Encoding.UTF8.GetByteCount(Path) + Payload.Length;

    string INamedBody.Name => $"{Method} {PathWithoutQuery}";

    internal string PathWithoutQuery => Path.Split('?')[0];

    /// <summary>Gets the route that it matched, or null before it has reached a handler.</summary>
    internal HttpRoute? Route { get; init; }

    /// <summary>Returns the part of the path that a parameter of the route matched.</summary>
    /// <param name="name">The parameter's name, such as <c>id</c> for <c>/orders/{id}</c>.</param>
    /// <exception cref="ArgumentException">The route has no such parameter.</exception>
    public string RouteValue(string name) => Route?.ValueOf(name, PathWithoutQuery)
        ?? throw new ArgumentException($"Add {{{name}}} to the route that handles {Method} {Path}.", nameof(name));

    /// <summary>Reads the body as JSON, with System.Text.Json's defaults for the web.</summary>
    /// <exception cref="JsonException">
    /// The body is empty, null or not JSON of that type. Unless a route's handler catches it, the caller gets a 400.
    /// </exception>
    public T ReadJson<T>()
    {
        try
        {
            return JsonSerializer.Deserialize<T>(Payload.Bytes.AsSpan(), JsonSerializerOptions.Web)
                ?? throw new JsonException($"The body of {Method} {Path} is null.");
        }
        catch (JsonException error)
        {
            error.Data[nameof(ReadJson)] = true;
            throw;
        }
    }

    /// <summary>Tells an error in a request's body from one in other JSON that the handler reads.</summary>
    internal static bool IsAboutBody(JsonException error) => error.Data.Contains(nameof(ReadJson));

    /// <summary>Writes method, path and body.</summary>
    public override string ToString() => $"{Method} {Path} {Payload}".TrimEnd();
}

/// <summary>An HTTP response as it crosses the simulated network.</summary>
/// <param name="Status">The status code, from 200 to 999; 1xx are not simulated.</param>
/// <param name="Payload">Headers and body.</param>
public sealed record HttpReply(int Status, HttpPayload Payload) : ISized, INamedBody
{
    /// <summary>Gets how many bytes it takes as HTTP/1.1: status line without a reason, headers, an empty line, and the body.</summary>
    public int Bytes => $"HTTP/1.1 {Status} \r\n\r\n".Length + Payload.Length;

    string INamedBody.Name => $"HTTP {Status}";

    bool INamedBody.IsError => Status >= (int)System.Net.HttpStatusCode.InternalServerError;

    /// <summary>Makes a response without a body.</summary>
    /// <param name="status">The status code.</param>
    public static HttpReply Of(int status) => new(status, HttpPayload.Empty);

    /// <summary>Makes a response with a text.</summary>
    /// <param name="text">The body.</param>
    /// <param name="status">The status code.</param>
    public static HttpReply OfText(string text, int status = 200) => new(status, HttpPayload.Of(text));

    /// <summary>Makes a response with JSON.</summary>
    /// <param name="value">What System.Text.Json writes into the body, with its defaults for the web.</param>
    /// <param name="status">The status code.</param>
    public static HttpReply OfJson<T>(T value, int status = 200) =>
        new(status, HttpPayload.Of(JsonSerializer.Serialize(value, JsonSerializerOptions.Web), "application/json; charset=utf-8"));

    /// <summary>Writes status and body.</summary>
    public override string ToString() => $"{Status} {Payload}".TrimEnd();
}

/// <summary>What a machine answers whose process does not listen: the connection is refused, and nothing was carried out.</summary>
/// <param name="Port">The port asked for.</param>
internal sealed record HttpRefusal(int Port);
