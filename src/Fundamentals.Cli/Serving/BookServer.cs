using System.Globalization;
using System.IO.Compression;
using System.Net.Sockets;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.AspNetCore.StaticFiles;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Fundamentals.Cli.Serving;

/// <summary>Serves a book's files on the loopback interface.</summary>
internal sealed class BookServer : IAsyncDisposable
{
    // The only accepted host name, which defeats DNS rebinding. The Host header's port isn't checked, so forwarded
    // ports work. A codespace may use its own name too.
    private const string HostName = "localhost";

    // A worker gets its policy from its own script. This one lets cells load the engine but not reach other machines.
    private const string EnginePolicy = "default-src 'self' 'wasm-unsafe-eval'";

    private readonly TaskCompletionSource<RequestDelegate> _book =
        new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly WebApplication _app;
    private readonly string[] _hostNames;

    private BookServer(int port)
    {
        Address = string.Create(CultureInfo.InvariantCulture, $"http://{HostName}:{port}/");
        _hostNames = CodespaceName(port) is { } name ? [HostName, name] : [HostName];

        // The empty builder reads no environment variables or settings files, and logs nothing.
        var builder = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.ListenLocalhost(port));
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        builder.Services.AddResponseCompression();
        builder.Services.Configure<BrotliCompressionProviderOptions>(brotli => brotli.Level = CompressionLevel.Optimal);
        _app = builder.Build();
        _app.Use(RequireHostName);
        _app.UseResponseCompression();
        _app.Run(async context => await (await _book.Task.WaitAsync(context.RequestAborted))(context));
    }

    /// <summary>Gets the book's URL.</summary>
    public string Address { get; }

    /// <summary>Starts listening. Requests wait until <see cref="ServeAsync"/> is called.</summary>
    /// <param name="port">The port. Browsers store the reader's work separately for each port.</param>
    /// <exception cref="UserException">The port is in use, or needs privileges.</exception>
    public static async Task<BookServer> ListenAsync(int port)
    {
        var server = new BookServer(port);
        try
        {
            await server._app.StartAsync();
            return server;
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            await server.DisposeAsync();
            throw new UserException(
                $"--port {port}: cannot listen on this port ({e.GetBaseException().Message}). "
                + "If the book is open in another terminal, use that; otherwise choose another port.");
        }
    }

    /// <summary>Serves a folder until the token is canceled.</summary>
    /// <param name="folder">The book's folder, as a full path.</param>
    /// <param name="cancellationToken">Ends the returned task, without an exception.</param>
    /// <param name="draft">The build that is still writing to the folder, if any.</param>
    public async Task ServeAsync(string folder, CancellationToken cancellationToken, Draft? draft = null)
    {
        using var files = new BookFiles(folder);
        var pipeline = ((IApplicationBuilder)_app).New();
        if (draft is not null)
            pipeline.Use(draft.HandleAsync);
        pipeline.UseDefaultFiles(
            new DefaultFilesOptions { FileProvider = files, DefaultFileNames = [BookPlan.IndexFile] });
        pipeline.UseStaticFiles(new StaticFileOptions
        {
            FileProvider = files,
            ContentTypeProvider = ContentTypes(),
            ServeUnknownFileTypes = true,
            DefaultContentType = "application/octet-stream",
            OnPrepareResponse = AddHeaders,
        });
        _book.SetResult(pipeline.Build());
        await Task.Delay(Timeout.Infinite, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Stops at once, without waiting for downloads to finish.</summary>
    public async ValueTask DisposeAsync() => await _app.DisposeAsync();

    private static string? CodespaceName(int port) =>
        Environment.GetEnvironmentVariable("CODESPACE_NAME") is [_, ..] name
        && Environment.GetEnvironmentVariable("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN") is [_, ..] domain
            ? string.Create(CultureInfo.InvariantCulture, $"{name}-{port}.{domain}")
            : null;

    private Task RequireHostName(HttpContext context, RequestDelegate next)
    {
        var (request, response) = (context.Request, context.Response);
        if (_hostNames.Contains(request.Host.Host, StringComparer.OrdinalIgnoreCase))
            return next(context);

        // Browsers keep saved work for each host name, so serving the book under a second one would hide that work.
        if (request.Host.Host is "127.0.0.1" or "[::1]")
        {
            var host = request.Host.Port is { } port ? new HostString(HostName, port) : new HostString(HostName);
            response.Redirect(
                UriHelper.BuildAbsolute(request.Scheme, host, path: request.Path, query: request.QueryString));
            return Task.CompletedTask;
        }

        response.StatusCode = StatusCodes.Status400BadRequest;
        response.ContentType = "text/plain; charset=utf-8";
        return response.WriteAsync(
            $"The book is served only under the name {HostName}. Open {Address} on the machine that runs 'serve'.",
            context.RequestAborted);
    }

    private static FileExtensionContentTypeProvider ContentTypes() => new()
    {
        Mappings =
        {
            [".html"] = "text/html; charset=utf-8",
            [".css"] = "text/css; charset=utf-8",
            [".js"] = "text/javascript; charset=utf-8",
        },
    };

    private static void AddHeaders(StaticFileResponseContext response)
    {
        var headers = response.Context.Response.Headers;
        headers.CacheControl = "no-cache";
        headers.XContentTypeOptions = "nosniff";
        if (Path.GetFileName(response.Context.Request.Path.Value) == BookAssets.EngineFile)
            headers.ContentSecurityPolicy = EnginePolicy;
    }

    // The default lifetime would handle Ctrl-C itself, but the command needs it to cancel a build.
    private sealed class CommandLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
