using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.StaticFiles;

namespace Chapters.Tests.Pages.Editions;

/// <summary>A static web host with no special headers, whose content and connectivity a test controls.</summary>
internal sealed class StaticHost : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, string> _folders = new(StringComparer.Ordinal);
    private readonly WebApplication _app;

    private StaticHost()
    {
        var builder = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(RespondAsync);
    }

    public string Origin => $"http://localhost:{new Uri(_app.Urls.Single()).Port}";

    /// <summary>Gets the path of every request that was answered.</summary>
    public ConcurrentQueue<string> Requests { get; } = new();

    public bool IsOffline { get; set; }

    /// <summary>Gets or sets a hook that runs halfway through each response. False drops the connection.</summary>
    public Func<string, Task<bool>> Halfway { get; set; } = _ => Task.FromResult(true);

    public static async Task<StaticHost> StartAsync()
    {
        var host = new StaticHost();
        await host._app.StartAsync();
        return host;
    }

    /// <summary>Serves a folder under a path that starts and ends with a slash, replacing what was there.</summary>
    public void Publish(string path, string folder) => _folders[path] = folder;

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task RespondAsync(HttpContext context)
    {
        if (IsOffline)
        {
            context.Abort();
            return;
        }

        var path = context.Request.Path.Value!;
        Requests.Enqueue(path);
        var root = _folders.Keys.Where(root => path.StartsWith(root, StringComparison.Ordinal))
            .MaxBy(root => root.Length);
        var file = root is null ? null : Path.Combine(_folders[root], path[root.Length..]);
        if (!File.Exists(file))
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        var content = await File.ReadAllBytesAsync(file);
        if (new FileExtensionContentTypeProvider().TryGetContentType(file, out var type))
            context.Response.ContentType = type;
        context.Response.ContentLength = content.Length;
        await context.Response.Body.WriteAsync(content.AsMemory(0, content.Length / 2));
        if (await Halfway(path))
            await context.Response.Body.WriteAsync(content.AsMemory(content.Length / 2));
        else
            context.Abort();
    }
}
