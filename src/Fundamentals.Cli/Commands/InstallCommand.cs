using System.CommandLine;
using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Kernelspecs;

namespace Fundamentals.Cli.Commands;

/// <summary>The verb <c>install</c>.</summary>
internal static class InstallCommand
{
    public static Command Create()
    {
        var options = new KernelOptions();
        var force = new Option<bool>("--force") { Description = "Replace the kernel even if it belongs to another product." };
        var command = new DescribedCommand("install", "Installs the C# kernel for Jupyter. Python is not required.")
        {
            Details = "From a checkout, this compiles the kernel first. Running it again replaces the kernel; running kernels keep working.",
            Examples = ["install", "install --prefix ~/venvs/course", "install --name my-csharp"],
        };
        options.AddTo(command);
        command.Add(force);
        command.SetAction((arguments, cancellationToken) =>
        {
            var (folder, name) = options.Read(arguments);
            return InstallAsync(folder, name, arguments.GetValue(force), options.CommandFor("uninstall", arguments), cancellationToken);
        });
        return command;
    }

    private static async Task<int> InstallAsync(string folder, string name, bool force, string removal, CancellationToken cancellationToken)
    {
        // After Ctrl-C, System.CommandLine waits for the cleanup only if it already has this method's task.
        await Task.Yield();
        var installed = await new KernelInstaller(Publisher()).InstallAsync(folder, name, force, cancellationToken);
        Explain(installed, name, removal);
        return ExitCodes.Success;
    }

    private static IKernelPublisher Publisher()
    {
        if (Repository.Packaged is { } course)
            return new PrebuiltKernel(course.BuildFolder("Fundamentals.Kernel"));
        var checkout = Repository.Own ?? Repository.Find(Environment.CurrentDirectory)
            ?? throw new UserException("The kernel is built from source: run this from a checkout of the repository.");
        return new DotnetPublisher(checkout.KernelProject) { Progress = Console.WriteLine };
    }

    private static void Explain(InstalledKernel installed, string name, string removal)
    {
        Console.WriteLine($"""
            {(installed.Replaced ? "Replaced" : "Installed")} the kernel "{KernelSpec.DisplayName}" under the name {name}:
              {installed.Spec.File}
            """);
        if (installed.Note is { } note)
            Console.WriteLine(note);
        Console.WriteLine($$"""

            Get your own copy of the notebooks, if you haven't yet: {{CommandLine.Prefix}} init

            In Jupyter, the kernel is selected automatically.
            VS Code needs no kernel. To use the course there: {{CommandLine.Prefix}} code

            To remove it: {{removal}}
            """);
    }
}
