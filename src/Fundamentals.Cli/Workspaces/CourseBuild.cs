using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Cli.Running;
using Fundamentals.Cli.Serving;

namespace Fundamentals.Cli.Workspaces;

/// <summary>Builds the projects that a workspace needs and that building this program doesn't.</summary>
internal static class CourseBuild
{
    public static async Task RunAsync(Repository checkout, CancellationToken cancellationToken)
    {
        var sources = Fingerprint.OfSources(checkout);
        await BuildAsync(checkout, checkout.ProjectFile("Fundamentals.Labs"), "lab library", sources, cancellationToken);
        await BuildAsync(checkout, checkout.KernelProject, "C# engine", sources, cancellationToken);
    }

    private static async Task BuildAsync(
        Repository checkout, string project, string what, string sources, CancellationToken cancellationToken)
    {
        var name = Path.GetFileNameWithoutExtension(project);

        // MSBuild takes several seconds to find that nothing has changed, and a learner runs this every day.
        var stampFile = Path.Combine(checkout.Root, "artifacts", "obj", name, "init.stamp");
        var stamp = new BuildStamp(stampFile, checkout.BuildFolder(name));
        if (stamp.Matches(sources))
            return;

        Console.WriteLine($"Building the {what} ...");
        var command = DotnetCommand.For(project, ["build", project, "-c", "Release", "-nologo", "-v", "quiet"]);
        var (code, output) = await ChildProcess.RunAsync(command, onLine: null, cancellationToken);
        if (code != 0)
            throw DotnetCommand.Failure($"The {what}", "build", output);
        stamp.Write(sources);
    }
}
