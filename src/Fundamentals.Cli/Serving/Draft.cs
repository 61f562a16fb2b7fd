using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Microsoft.AspNetCore.Http;

namespace Fundamentals.Cli.Serving;

/// <summary>
/// A book that readers can open while it's being built. Only the files that this build has written are served, because
/// the folder may also hold those of an earlier one.
/// </summary>
/// <param name="folder">The book's folder, as a full path.</param>
internal sealed class Draft(string folder)
{
    /// <summary>The path at which pages ask how the build is going.</summary>
    public const string StatusPath = "/serve/status.json";

    private const string HtmlType = "text/html; charset=utf-8";

    private readonly ConcurrentDictionary<string, TaskCompletionSource> _files = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Status _status = new(Version: 1, Build: Guid.NewGuid().ToString("N"));

    /// <summary>Gets a task that completes when the front page has been written.</summary>
    public Task FrontPage => Written(BookPlan.IndexFile).Task;

    /// <summary>Starts serving a file.</summary>
    /// <param name="file">Its path within the book.</param>
    public void Add(string file) => Written(file).TrySetResult();

    /// <summary>Serves the folder as it is from now on, and tells the open pages which edition they belong to.</summary>
    public void Finish()
    {
        var manifest = JsonNode.Parse(File.ReadAllBytes(Path.Combine(folder, Edition.ManifestFile)))!;
        End(_status with { Edition = (string?)manifest["id"] });
    }

    /// <summary>Tells the open pages why the build failed. The files that it wrote are still served.</summary>
    public void Fail(string error) => End(_status with { Error = error });

    /// <summary>Answers a request, or passes it on if the file can be sent as it is.</summary>
    public Task HandleAsync(HttpContext context, RequestDelegate next)
    {
        var (path, status) = (context.Request.Path.Value ?? string.Empty, _status);
        var file = (path.EndsWith('/') ? path + BookPlan.IndexFile : path).TrimStart('/');
        return path switch
        {
            StatusPath => NeverCached(context).WriteAsJsonAsync(status, context.RequestAborted),
            DraftPage.ScriptPath => SendAsync(context, "text/javascript; charset=utf-8", DraftPage.Script),
            _ when status.Edition is not null => next(context),
            // Without a manifest, the service worker passes requests through and stores nothing.
            _ when file == Edition.ManifestFile => RefuseAsync(context, StatusCodes.Status404NotFound),
            _ when file.EndsWith(".html", StringComparison.Ordinal) => SendPageAsync(context, file),
            _ => SendWhenWrittenAsync(context, file, next),
        };
    }

    private static HttpResponse NeverCached(HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        return context.Response;
    }

    private static Task SendAsync(HttpContext context, string type, string text)
    {
        context.Response.ContentType = type;
        return NeverCached(context).WriteAsync(text, context.RequestAborted);
    }

    private static Task RefuseAsync(HttpContext context, int statusCode)
    {
        NeverCached(context).StatusCode = statusCode;
        return Task.CompletedTask;
    }

    private Task SendPageAsync(HttpContext context, string file)
    {
        if (Written(file).Task.IsCompleted)
            return SendAsync(context, HtmlType, DraftPage.Of(File.ReadAllText(Path.Combine(folder, file)), _status.Build));
        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        return SendAsync(context, HtmlType, DraftPage.Placeholder(_status.Build));
    }

    // To search and the playground, waiting looks like a slow download.
    private async Task SendWhenWrittenAsync(HttpContext context, string file, RequestDelegate next)
    {
        var written = Written(file).Task;
        await Task.WhenAny(written, _ended.Task).WaitAsync(context.RequestAborted);
        if (written.IsCompleted || _status.Edition is not null)
            await next(context);
        else
            await RefuseAsync(context, StatusCodes.Status503ServiceUnavailable);
    }

    private TaskCompletionSource Written(string file) =>
        _files.GetOrAdd(file, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    private void End(Status status)
    {
        _status = status;
        _ended.SetResult();
    }

    // See BuildStatus in FrontEnd/contract.ts.
    private sealed record Status(int Version, string Build, string? Edition = null, string? Error = null);
}
