using Fundamentals.Book.Pages;
using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Serving;

/// <summary>A checkout's build of the engine that runs cells in the browser.</summary>
/// <param name="checkout">The checkout.</param>
internal sealed class BrowserEngine(Repository checkout)
{
    /// <summary>Gets the folder that the engine is published to.</summary>
    public string Folder { get; } = Path.Combine(checkout.Root, "artifacts", BookAssets.EngineFolder);

    private BuildStamp Stamp => new(Path.Combine(checkout.ServeCache, "engine.stamp"), Folder);

    /// <summary>Says whether the folder holds a complete build of the current sources.</summary>
    public bool IsUpToDate() => Stamp.Matches(Fingerprint.OfSources(checkout));

    /// <summary>Publishes the engine, reusing the libraries that were compiled for this program.</summary>
    /// <exception cref="UserException">The build failed.</exception>
    public async Task BuildAsync(CancellationToken cancellationToken)
    {
        var inputs = Fingerprint.OfSources(checkout);
        var project = checkout.BrowserProject;
        var command = DotnetCommand.For(project, ["publish", project, "-c", "Release", "-nologo", "-v", "minimal", "-m:1"]);
        // The pages are being written on another core, so keep the trimmer's garbage collector and JIT on one.
        command.Environment["DOTNET_gcServer"] = "0";
        command.Environment["DOTNET_gcConcurrent"] = "0";
        command.Environment["DOTNET_GCgen0size"] = "0x4000000";
        command.Environment["DOTNET_TieredCompilation"] = "0";
        var (code, output) = await ChildProcess.RunAsync(command, onLine: null, cancellationToken);
        if (code != 0)
            throw DotnetCommand.Failure("The browser engine", "publish", output);
        Stamp.Write(inputs);
    }
}
