using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Tests.Session;

namespace Fundamentals.Notebooks.Tests.Compatibility;

public sealed class FormerSessionMembersTests : IDisposable
{
    private readonly SessionUnderTest _session = new();

    [Fact]
    public async Task Interrupt_WithTwoCellsQueued_StopsOnlyTheFirst()
    {
        await _session.RunAsync("var finished = true;");
        var endless = _session.ErrorAsync("await Task.Delay(-1);");
        var next = _session.ValueAsync("1 + 1");

        _session.Session.Interrupt();

        Assert.Equal("Interrupted", (await endless).Name);
        Assert.Equal("2", await next);
    }

    [Fact]
    public async Task Display_WithAnArrayOfMimeTypes_ReturnsAHandle()
    {
        var outputs = await _session.RunAsync("""DisplayHandle shown = 42.Display(new[] { "application/json" });""");

        Assert.Contains("application/json", Assert.IsType<DisplayOutput>(Assert.Single(outputs)).Data.Data.Keys);
    }

    public void Dispose() => _session.Dispose();
}
