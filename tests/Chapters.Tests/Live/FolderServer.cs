using System.Net;

namespace Chapters.Tests.Live;

/// <summary>Serves a folder to this machine below a path, as plain files: no compression, no headers but their type.</summary>
internal sealed class FolderServer : IDisposable
{
    private const string Path = "/some/book/";

    private readonly HttpListener _listener = new();
    private readonly string _folder;
    private readonly string _page;

    /// <summary>Starts to serve.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="page">What is at <see cref="Address"/> itself, in HTML.</param>
    public FolderServer(string folder, string page)
    {
        (_folder, _page) = (folder, page);
        Address = $"http://127.0.0.1:{Ports.Free()}{Path}";
        _listener.Prefixes.Add(Address);
        _listener.Start();
        _ = ServeAsync();
    }

    /// <summary>Gets the address of the page.</summary>
    public string Address { get; }

    public void Dispose() => _listener.Close();

    private async Task ServeAsync()
    {
        while (_listener.IsListening)
        {
            try
            {
                await AnswerAsync(await _listener.GetContextAsync());
            }
            catch (Exception e) when (e is HttpListenerException or ObjectDisposedException)
            {
                // The reader has left, or the server was closed.
            }
        }
    }

    private async Task AnswerAsync(HttpListenerContext context)
    {
        var name = context.Request.Url!.AbsolutePath[Path.Length..];
        var file = System.IO.Path.Combine(_folder, name);
        using var response = context.Response;
        if (name.Length > 0 && !File.Exists(file))
        {
            response.StatusCode = (int)HttpStatusCode.NotFound;
            return;
        }

        var content = name.Length == 0 ? System.Text.Encoding.UTF8.GetBytes(_page) : await File.ReadAllBytesAsync(file);
        response.ContentType = System.IO.Path.GetExtension(name) switch { "" => "text/html", ".js" => "text/javascript", _ => "application/octet-stream" };
        response.ContentLength64 = content.Length;
        await response.OutputStream.WriteAsync(content);
    }
}
