using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;

namespace Fundamentals.Benchmarks.Consensus;

/// <summary>Loads an earlier commit's main library next to the current one.</summary>
internal static class ReleasedLibrary
{
    private const string Name = "Fundamentals.Core";

    /// <summary>
    /// Loads the library, building it from the Git history the first time. It takes the name and version of today's core
    /// library, so that this program's code can bind to it.
    /// </summary>
    public static Assembly Load(string commit)
    {
        var folder = Path.GetFullPath(Path.Combine("artifacts", "baselines", commit));
        var library = Path.Combine(folder, $"{Name}.dll");
        if (!File.Exists(library))
            Build(commit, folder);
        return new AssemblyLoadContext(commit).LoadFromAssemblyPath(library);
    }

    // The compatibility tests' snapshots won't do, because they hold reference assemblies, which can't run.
    private static void Build(string commit, string folder)
    {
        Console.Error.WriteLine($"Building {commit} into {folder}");
        var work = Directory.CreateTempSubdirectory("fundamentals-baseline-");
        try
        {
            var archive = Path.Combine(work.FullName, "source.tar");
            if (!Run("git", "archive", "--output", archive, commit))
                throw new InvalidOperationException($"Git can't read {commit}. Run this at the root of a full clone.");
            System.Formats.Tar.TarFile.ExtractToDirectory(archive, work.FullName, overwriteFiles: false);
            var project = Path.Combine(work.FullName, "src", "Fundamentals");
            var version = typeof(Fundamentals.Simulator.Simulation).Assembly.GetName().Version;
            var properties = $"-p:RunAnalyzers=false;AssemblyName={Name};AssemblyVersion={version}";
            if (!Run("dotnet", "build", project, "-c", "Release", properties, "-v", "q", "-o", folder))
                throw new InvalidOperationException($"Building {commit} failed. See the errors above.");
        }
        finally
        {
            work.Delete(recursive: true);
        }
    }

    private static bool Run(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        return process.ExitCode == 0;
    }
}
