using System.Net;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Tests.Serving;

public sealed class BookServerTests : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly CancellationTokenSource _end = new();
    private readonly HttpClient _client =
        new(new SocketsHttpHandler { UseProxy = false, AutomaticDecompression = DecompressionMethods.GZip });
    private BookServer _server = null!;
    private Task _serving = null!;

    public async ValueTask InitializeAsync()
    {
        _folder.Write("book/index.html", "the book");
        _folder.Write("book/live/worker.js", "the engine");
        _folder.Write("book/live/libraries.pack", "the libraries");
        _folder.Write("private.txt", "private");
        _server = await BookServer.ListenAsync(Ports.Free());
        _serving = _server.ServeAsync(_folder["book"], _end.Token);
    }

    [Theory]
    [InlineData("", "text/html; charset=utf-8", "the book")]
    [InlineData("index.html?a=b", "text/html; charset=utf-8", "the book")]
    [InlineData("live/worker.js", "text/javascript; charset=utf-8", "the engine")]
    [InlineData("live/libraries.pack", "application/octet-stream", "the libraries")]
    public async Task Serve_AFileOfTheBook_GivesItWithItsType(string path, string type, string content)
    {
        using var response = await _client.GetAsync(new Uri(_server.Address + path), TestContext.Current.CancellationToken);

        Assert.Equal((HttpStatusCode.OK, type), (response.StatusCode, response.Content.Headers.ContentType?.ToString()));
        Assert.Equal(content, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("/gone.html")]
    [InlineData("/../private.txt")]
    [InlineData("/%2e%2e/private.txt")]
    [InlineData("/..%2fprivate.txt")]
    [InlineData("/live")]
    [InlineData("/..%5cprivate.txt")]
    [InlineData("/a%00b", HttpStatusCode.BadRequest)]
    public async Task Serve_APathOutsideTheBook_Refuses(string path, HttpStatusCode status = HttpStatusCode.NotFound)
    {
        var verbatim = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };

        using var response = await _client.GetAsync(
            new Uri(_server.Address.TrimEnd('/') + path, verbatim), TestContext.Current.CancellationToken);

        Assert.Equal(status, response.StatusCode);
    }

    [Theory]
    [InlineData("index.html", "gzip", "")]
    [InlineData("live/worker.js", "gzip", "default-src 'self' 'wasm-unsafe-eval'")]
    [InlineData("live/libraries.pack", "", "")]
    public async Task Serve_AFile_SetsItsHeaders(string path, string encoding, string policy)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        client.DefaultRequestHeaders.Add("Accept-Encoding", "gzip");

        using var response = await client.GetAsync(
            new Uri(_server.Address + path), TestContext.Current.CancellationToken);

        var headers = response.Headers.Concat(response.Content.Headers)
            .ToLookup(header => header.Key, header => string.Join(',', header.Value), StringComparer.Ordinal);
        string[] names = ["Cache-Control", "X-Content-Type-Options", "Content-Encoding", "Content-Security-Policy"];
        Assert.Equal(["no-cache", "nosniff", encoding, policy], names.Select(name => string.Concat(headers[name])));
    }

    [Fact]
    public async Task Serve_ASymbolicLink_SendsItsWholeTarget()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Creating a link needs privileges.");
        _folder.Write("book/a", "longer than the link");
        File.CreateSymbolicLink(_folder["book/link.html"], "a");

        var content = await _client.GetStringAsync(
            new Uri($"{_server.Address}link.html"), TestContext.Current.CancellationToken);

        Assert.Equal("longer than the link", content);
    }

    [Fact]
    public async Task Serve_ThroughAForwardedPort_Responds()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, _server.Address);
        request.Headers.Host = "localhost:1234";
        request.Headers.Add("X-Forwarded-Host", "book.example");

        using var response = await _client.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Theory]
    [InlineData("mine", HttpStatusCode.OK)]
    [InlineData("yours", HttpStatusCode.BadRequest)]
    public async Task Serve_InACodespace_AcceptsOnlyItsOwnName(string codespace, HttpStatusCode expected)
    {
        var port = Ports.Free();
        Environment.SetEnvironmentVariable("CODESPACE_NAME", "mine");
        Environment.SetEnvironmentVariable("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN", "example");
        await using var server = await BookServer.ListenAsync(port);
        Environment.SetEnvironmentVariable("CODESPACE_NAME", null);
        _ = server.ServeAsync(_folder["book"], _end.Token);
        using var request = new HttpRequestMessage(HttpMethod.Get, server.Address) { Headers = { Host = $"{codespace}-{port}.example" } };

        using var response = await _client.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(expected, response.StatusCode);
    }

    [Fact]
    public async Task Serve_UnderAnotherName_Refuses()
    {
        // As a page from elsewhere would ask that has made its own name lead to this machine.
        using var request = new HttpRequestMessage(HttpMethod.Get, _server.Address) { Headers = { Host = "book.example" } };

        using var response = await _client.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(_server.Address, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("127.0.0.1:1234", "a%20b.html?c=d", "http://localhost:1234/a%20b.html?c=d")]
    [InlineData("[::1]", "", "http://localhost/")]
    public async Task Serve_UnderALoopbackAddress_RedirectsToLocalhost(string host, string path, string expected)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
        using var request = new HttpRequestMessage(HttpMethod.Get, _server.Address + path) { Headers = { Host = host } };

        using var response = await client.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal((HttpStatusCode.Found, expected), (response.StatusCode, response.Headers.Location?.OriginalString));
    }

    [Fact]
    public async Task Serve_AFileThatHasNotChanged_IsNotSentAgain()
    {
        using var first = await _client.GetAsync(new Uri(_server.Address), TestContext.Current.CancellationToken);
        using var request = new HttpRequestMessage(HttpMethod.Get, _server.Address) { Headers = { IfModifiedSince = first.Content.Headers.LastModified } };

        using var second = await _client.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.NotModified, second.StatusCode);
    }

    [Fact]
    public async Task Serve_ManyRequestsOnFewConnections_AnswersEach()
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false, MaxConnectionsPerServer = 4 });
        string[] paths = ["index.html", "gone.html", "live/worker.js"];

        var answers = await Task.WhenAll(Enumerable.Range(0, 600).Select(async i =>
        {
            using var response = await client.GetAsync(new Uri(_server.Address + paths[i % paths.Length]), TestContext.Current.CancellationToken);
            return (i % paths.Length, response.StatusCode, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        }));

        Assert.Equal(
            [(0, HttpStatusCode.OK, "the book"), (1, HttpStatusCode.NotFound, ""), (2, HttpStatusCode.OK, "the engine")],
            answers.Distinct().Order());
    }

    [Fact]
    public async Task Serve_Stopped_Ends()
    {
        await _end.CancelAsync();

        await _serving.WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Listen_WhereSomethingListens_SaysSo()
    {
        var port = new Uri(_server.Address).Port;

        var error = await Assert.ThrowsAsync<UserException>(() => BookServer.ListenAsync(port));

        Assert.StartsWith($"--port {port}: cannot listen on this port (", error.Message, StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        _end.Dispose();
        await _server.DisposeAsync();
        _client.Dispose();
        _folder.Dispose();
    }
}
