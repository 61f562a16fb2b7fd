using System.Diagnostics;
using System.Text;
using System.Text.Json;

namespace Chapters.Tests.Live;

/// <summary>Safari's engine as WebKitGTK, on a virtual display. Playwright can drive only its own build.</summary>
internal sealed class WebKitBrowser : IAsyncDisposable
{
    private readonly HttpClient _http =
        new(new SocketsHttpHandler { UseProxy = false }) { Timeout = 2 * Patience.Limit };
    private readonly Process _driver;
    private string _session = "session";

    private WebKitBrowser(int port)
    {
        _http.BaseAddress = new Uri($"http://127.0.0.1:{port}/");
        string[] arguments = ["--auto-servernum", "WebKitWebDriver", $"--port={port}"];
        _driver = Process.Start(new ProcessStartInfo("xvfb-run", arguments)
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            // There is no GPU, and emulating one is slow.
            Environment = { ["WEBKIT_DISABLE_COMPOSITING_MODE"] = "1" },
        })!;
        _driver.BeginOutputReadLine();
    }

    public static bool IsInstalled => File.Exists("/usr/bin/WebKitWebDriver") && File.Exists("/usr/bin/xvfb-run");

    /// <summary>Gets the ID of the process that all of the browser's descend from.</summary>
    public int ProcessId => _driver.Id;

    /// <summary>Opens a window with a new profile.</summary>
    public static async Task<WebKitBrowser> StartAsync()
    {
        var browser = new WebKitBrowser(Ports.Free());
        try
        {
            await browser.ConnectAsync().WaitAsync(Patience.Limit);
            await browser.SendAsync("timeouts", new { script = (int)Patience.Limit.TotalMilliseconds });
            return browser;
        }
        catch
        {
            await browser.DisposeAsync();
            throw;
        }
    }

    public Task GoAsync(Uri url) => SendAsync("url", new { url });

    /// <summary>Evaluates an expression, and waits for it if it's a promise.</summary>
    public Task<JsonElement> EvaluateAsync(string expression) =>
        SendAsync("execute/sync", new { script = $"return {expression}", args = Array.Empty<int>() });

    /// <summary>Waits until an expression is truthy.</summary>
    public Task UntilAsync(string condition) =>
        EvaluateAsync($"(async () => {{ while (!({condition})) await new Promise(next => setTimeout(next, 50)); }})()");

    /// <summary>Clicks a point of the viewport with the mouse.</summary>
    public Task ClickAsync(int x, int y)
    {
        object[] actions =
        [
            new { type = "pointerMove", x, y },
            new { type = "pointerDown", button = 0 },
            new { type = "pointerUp", button = 0 },
        ];
        return SendAsync("actions", new { actions = new[] { new { type = "pointer", id = "mouse", actions } } });
    }

    /// <summary>Sends a WebDriver command, as a POST if it has a body, and returns its value.</summary>
    public async Task<JsonElement> SendAsync(string command, object? body = null)
    {
        var path = new Uri($"{_session}/{command}".TrimEnd('/'), UriKind.Relative);
        using var content = new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json");
        using var response = await (body is null ? _http.GetAsync(path) : _http.PostAsync(path, content));
        var text = await response.Content.ReadAsStringAsync();
        return response.IsSuccessStatusCode
            ? JsonSerializer.Deserialize<JsonElement>(text).GetProperty("value")
            : throw new InvalidOperationException($"WebKit failed at {command} {body}: {text}");
    }

    public async ValueTask DisposeAsync()
    {
        _driver.Kill(entireProcessTree: true);
        await _driver.WaitForExitAsync();
        _driver.Dispose();
        _http.Dispose();
    }

    private async Task ConnectAsync()
    {
        while (true)
        {
            try
            {
                _session += $"/{(await SendAsync("", new { capabilities = new { } })).GetProperty("sessionId")}";
                return;
            }
            catch (HttpRequestException) when (!_driver.HasExited)
            {
                // The driver doesn't say when it's listening.
                await Task.Delay(100);
            }
        }
    }
}
