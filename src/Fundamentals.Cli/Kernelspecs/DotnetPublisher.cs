using System.Diagnostics;
using System.Runtime.InteropServices;
using Fundamentals.Cli.Running;

namespace Fundamentals.Cli.Kernelspecs;

/// <summary>
/// Publishes with <c>dotnet publish</c>: compiled ahead ("ReadyToRun"), which halves the time to a kernel's first answer,
/// where the compiler for that can be had from the package registry.
/// </summary>
/// <param name="project">The kernel's project file.</param>
/// <param name="readyToRun">Whether to try to compile ahead.</param>
internal sealed class DotnetPublisher(string project, bool readyToRun = true) : IKernelPublisher
{
    // With this option, the kernel's project prints a line with the prefix for each step of its build.
    private const string ShowSteps = "-p:ShowSteps=true";
    private const string StepPrefix = "Step: ";

    /// <summary>Gets a callback that receives a line for each step of the build.</summary>
    public Action<string>? Progress { get; init; }

    public async Task<string?> PublishAsync(string folder, CancellationToken cancellationToken)
    {
        if (!File.Exists(project))
            throw new UserException($"The kernel's project {project} does not exist. Run this from a checkout of the repository.");
        Progress?.Invoke("Building the kernel. This takes one to two minutes on two cores.");
        var elapsed = Stopwatch.StartNew();
        Report($"{StepPrefix}Restoring packages");
        if (readyToRun)
        {
            string[] options =
                ["-r", RuntimeInformation.RuntimeIdentifier, "--self-contained", "false", "-p:PublishReadyToRun=true", ShowSteps];
            var (code, _) = await DotnetPublish.RunAsync(project, folder, options, Report, cancellationToken);
            if (code == 0)
                return null;
        }

        var (plainCode, output) = await DotnetPublish.RunAsync(project, folder, [ShowSteps], Report, cancellationToken);
        if (plainCode != 0)
            throw DotnetCommand.Failure("The kernel", "publish", output);
        return readyToRun
            ? "The ReadyToRun compiler was unavailable, so the kernel is not precompiled and the first cell takes a second longer."
            : null;

        void Report(string line)
        {
            if (line.Trim() is var step && step.StartsWith(StepPrefix, StringComparison.Ordinal))
                Progress?.Invoke($"  {elapsed.Elapsed:m\\:ss}  {step[StepPrefix.Length..]}");
        }
    }
}
