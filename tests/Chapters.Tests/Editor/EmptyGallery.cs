using System.Net;

namespace Chapters.Tests.Editor;

/// <summary>A Marketplace without extensions. VS Code recommends nothing, even from a folder, unless it has one.</summary>
internal sealed class EmptyGallery : IDisposable
{
    private static readonly byte[] NoResults = """{"results":[{"extensions":[],"resultMetadata":[]}]}"""u8.ToArray();

    private readonly HttpListener _listener = new();
    private readonly string _address = $"http://127.0.0.1:{Ports.Free()}";

    public EmptyGallery()
    {
        _listener.Prefixes.Add($"{_address}/");
        _listener.Start();
        _ = ServeAsync();
    }

    /// <summary>Gets the value of code-server's EXTENSIONS_GALLERY.</summary>
    public string Setting => $$"""{"serviceUrl":"{{_address}}"}""";

    public void Dispose() => _listener.Close();

    // Closing the listener ends this loop with an exception.
    private async Task ServeAsync()
    {
        while (true)
        {
            var response = (await _listener.GetContextAsync()).Response;
            response.Headers["Access-Control-Allow-Origin"] = "*";
            response.Headers["Access-Control-Allow-Headers"] = "*";
            response.Close(NoResults, willBlock: false);
        }
    }
}
