namespace Chapters.Tests.Editor;

[Trait("Runs", "InFull")]
public sealed class TerminalTests
{
    [Fact]
    public async Task Dotnet_WithOneThatHasNoSdkFirstOnThePath_IsTheOneThatBuiltTheCourse()
    {
        await using var server = new CodeServer { IsTrusted = true };
        await server.InstallAsync();
        server.AddProgram("dotnet", "echo Host: without an SDK");
        var window = await server.OpenAsync(notebook: null);
        await window.Row("Continue").WaitForAsync();
        await window.CommandAsync("Terminal: Create New Terminal");
        var terminal = window.Page.Locator(".xterm-rows", new() { HasText = "shop" });
        await terminal.WaitForAsync();

        await window.Page.Keyboard.TypeAsync("dotnet --list-runtimes; echo ended with $?\n");

        await terminal.GetByText("ended with 0").WaitForAsync();
        Assert.Contains("Microsoft.NETCore.App", await terminal.InnerTextAsync());
    }
}
