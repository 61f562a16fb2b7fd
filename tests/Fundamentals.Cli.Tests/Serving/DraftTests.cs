using System.Net;
using System.Text.Json.Nodes;
using Fundamentals.Book.Pages;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Tests.Serving;

/// <summary>Serves a folder in which an earlier build has left a whole book.</summary>
public sealed class DraftTests : IAsyncLifetime
{
    private static readonly string Page = $"<meta content=\"{ContentPolicy.Of("abc", PageAbilities.Live)}\">Apples";

    private readonly TemporaryFolder _folder = new();
    private readonly HttpClient _client = new(new SocketsHttpHandler { UseProxy = false });
    private Draft _draft = null!;
    private BookServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _folder.Write("index.html", Page);
        _folder.Write("live/worker.js", "the old engine");
        _folder.Write(Edition.ManifestFile, """{"id":"old"}""");
        _draft = new Draft(_folder.Path);
        _server = await BookServer.ListenAsync(Ports.Free());
        _client.BaseAddress = new Uri(_server.Address);
        _ = _server.ServeAsync(_folder.Path, TestContext.Current.CancellationToken, _draft);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/index.html?a=b")]
    public async Task Page_BeforeThisBuildWritesIt_IsAPlaceholder(string path)
    {
        var (code, text, isStorable) = await GetAsync(path);

        Assert.Equal((HttpStatusCode.ServiceUnavailable, false), (code, isStorable));
        Assert.Contains("isn't written yet", text);
        Assert.Contains(DraftPage.ScriptPath, text);
    }

    [Fact]
    public async Task Page_OnceWritten_FollowsTheBuildUntilItHasFinished()
    {
        _draft.Add("index.html");

        var (code, text, isStorable) = await GetAsync("/");
        Assert.Equal((HttpStatusCode.OK, false), (code, isStorable));
        Assert.EndsWith($"src=\"{DraftPage.ScriptPath}\" data-build=\"{await StatusAsync("build")}\"></script>Apples", text);

        _draft.Finish();
        Assert.Equal(Page, (await GetAsync("/")).Text);
        Assert.Equal(HttpStatusCode.NotFound, (await GetAsync("/gone.html")).Code);
    }

    [Fact]
    public async Task EngineAndManifest_AreNeverThoseOfTheEarlierBuild()
    {
        var engine = GetAsync("/live/worker.js");
        Assert.Equal(HttpStatusCode.NotFound, (await GetAsync(Edition.ManifestFile)).Code);
        Assert.Null(await StatusAsync("edition"));

        _folder.Write("live/worker.js", "the new engine");
        _folder.Write(Edition.ManifestFile, """{"id":"new"}""");
        _draft.Finish();

        Assert.Equal("the new engine", (await engine).Text);
        Assert.Equal("new", await StatusAsync("edition"));
        Assert.Equal(HttpStatusCode.OK, (await GetAsync(Edition.ManifestFile)).Code);
    }

    [Fact]
    public async Task Build_ThatFails_KeepsItsPagesAndRefusesTheRest()
    {
        var engine = GetAsync("/live/worker.js");
        _draft.Add("index.html");

        _draft.Fail("No <space> left");

        Assert.Equal("No <space> left", await StatusAsync("error"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await engine).Code);
        Assert.Equal(HttpStatusCode.NotFound, (await GetAsync(Edition.ManifestFile)).Code);
        Assert.EndsWith("Apples", (await GetAsync("/")).Text);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _client.Dispose();
        _folder.Dispose();
    }

    private async Task<string?> StatusAsync(string name) =>
        (string?)JsonNode.Parse((await GetAsync(Draft.StatusPath)).Text)![name];

    private async Task<(HttpStatusCode Code, string Text, bool IsStorable)> GetAsync(string path)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var response = await _client.GetAsync(new Uri(path, UriKind.Relative), cancellationToken);
        var text = await response.Content.ReadAsStringAsync(cancellationToken);
        return (response.StatusCode, text, response.Headers.CacheControl?.NoStore != true);
    }
}
