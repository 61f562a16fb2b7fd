using System.Globalization;
using System.IO.Compression;
using System.Net;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Serving;

/// <summary>
/// Serves a book to the browsers of this machine, and nothing but its files. It answers to the name <c>localhost</c> alone,
/// so that no page from elsewhere can read it under a name of its own.
/// </summary>
internal sealed class BookServer : IDisposable
{
    // Cells run in a worker, which has the policy of its own file: it loads the engine, and reaches no other machine.
    private const string EnginePolicy = "default-src 'self' 'wasm-unsafe-eval'";

    private readonly HttpListener _listener;

    private BookServer(HttpListener listener, string address) => (_listener, Address) = (listener, address);

    /// <summary>Gets the address of the book.</summary>
    public string Address { get; }

    /// <summary>Begins to listen.</summary>
    /// <param name="port">The port. What a reader's browser keeps, it keeps for this one.</param>
    /// <exception cref="UserException">Something else listens there, or nobody may.</exception>
    public static BookServer Listen(int port)
    {
        var address = string.Create(CultureInfo.InvariantCulture, $"http://localhost:{port}/");
        var listener = new HttpListener { Prefixes = { address } };
        try
        {
            listener.Start();
            return new BookServer(listener, address);
        }
        catch (HttpListenerException e)
        {
            listener.Close();
            throw new UserException($"--port {port}: cannot listen on this port ({e.Message}). If the book is open in another terminal, use that; otherwise choose another port.");
        }
    }

    /// <summary>Answers until it is told to stop.</summary>
    /// <param name="folder">The folder of the book.</param>
    /// <param name="cancellationToken">Stops.</param>
    public async Task ServeAsync(string folder, CancellationToken cancellationToken)
    {
        await using var stop = cancellationToken.Register(_listener.Close);
        while (true)
        {
            HttpListenerContext context;
            try
            {
                context = await _listener.GetContextAsync();
            }
            catch (Exception e) when (e is HttpListenerException or ObjectDisposedException && cancellationToken.IsCancellationRequested)
            {
                return;
            }

            _ = AnswerAsync(folder, context);
        }
    }

    public void Dispose() => _listener.Close();

    /// <summary>Finds the file that a path names; null where there is none in the folder.</summary>
    internal static string? FileOf(string folder, string path)
    {
        var name = Uri.UnescapeDataString(path).TrimStart('/');
        if (name.Contains('\0'))
            return null;
        var file = Path.GetFullPath(name.Length == 0 ? BookPlan.IndexFile : name, folder);
        return file.StartsWith(Path.TrimEndingDirectorySeparator(folder) + Path.DirectorySeparatorChar, StringComparison.Ordinal) && File.Exists(file) ? file : null;
    }

    private static async Task AnswerAsync(string folder, HttpListenerContext context)
    {
        try
        {
            var file = context.Request.HttpMethod is "GET" or "HEAD" ? FileOf(folder, context.Request.Url!.AbsolutePath) : null;
            if (file is null)
                context.Response.StatusCode = (int)HttpStatusCode.NotFound;
            else
                await SendAsync(file, context.Request, context.Response);
            // Not disposed, which would cut off what the same connection is asked next.
            context.Response.Close();
        }
        catch (Exception e) when (e is HttpListenerException or IOException or ObjectDisposedException)
        {
            // The reader has left.
        }
    }

    private static async Task SendAsync(string file, HttpListenerRequest request, HttpListenerResponse response)
    {
        var changed = File.GetLastWriteTimeUtc(file).ToString("R", CultureInfo.InvariantCulture);
        response.Headers["Last-Modified"] = changed;
        response.Headers["Cache-Control"] = "no-cache";
        response.Headers["X-Content-Type-Options"] = "nosniff";
        if (Path.GetFileName(file) == BookAssets.EngineFile)
            response.Headers["Content-Security-Policy"] = EnginePolicy;
        var type = TypeOf(file);
        response.ContentType = type ?? "application/octet-stream";
        if (request.Headers["If-Modified-Since"] == changed)
        {
            response.StatusCode = (int)HttpStatusCode.NotModified;
            return;
        }

        if (request.HttpMethod == "HEAD")
            return;
        await using var content = File.OpenRead(file);
        if (type is null || request.Headers["Accept-Encoding"]?.Contains("gzip", StringComparison.Ordinal) != true)
        {
            response.ContentLength64 = content.Length;
            await content.CopyToAsync(response.OutputStream);
            return;
        }

        // For who reads from afar, through the tunnel of a codespace. What has no type of its own here is packed already.
        response.Headers["Content-Encoding"] = "gzip";
        await using var compressed = new GZipStream(response.OutputStream, CompressionLevel.Fastest);
        await content.CopyToAsync(compressed);
    }

    private static string? TypeOf(string file) => Path.GetExtension(file) switch
    {
        ".html" => "text/html; charset=utf-8",
        ".css" => "text/css; charset=utf-8",
        ".js" => "text/javascript; charset=utf-8",
        ".json" => "application/json",
        ".wasm" => "application/wasm",
        _ => null,
    };
}
