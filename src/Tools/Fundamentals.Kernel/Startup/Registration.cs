using System.Text;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Kernelspecs;

namespace Fundamentals.Kernel.Startup;

/// <summary>Tells Jupyter and VS Code of this very program, where it came as a .NET tool.</summary>
internal static class Registration
{
    private static KernelSpec Spec => new(Path.Combine(JupyterFolders.Kernels(null), KernelSpec.DefaultName));

    /// <summary>Writes the kernelspec, and says so.</summary>
    /// <exception cref="StartupException">There is one of another program.</exception>
    public static string Add()
    {
        var spec = Spec;
        RequireOwn(spec);
        AtomicFile.Write(spec.File, Encoding.UTF8.GetBytes(spec.Json(Program())));
        return $"Jupyter and VS Code now offer the kernel \"{KernelSpec.DisplayName}\": {spec.File}";
    }

    /// <summary>Removes the kernelspec, and says so.</summary>
    /// <exception cref="StartupException">It is that of another program.</exception>
    public static string Remove()
    {
        var spec = Spec;
        if (!spec.Exists)
            return $"Nothing to remove: there is no {spec.File}.";
        RequireOwn(spec);
        File.Delete(spec.File);
        if (Directory.GetFileSystemEntries(spec.Folder).Length == 0)
            Directory.Delete(spec.Folder);
        return $"Removed {spec.File}. To remove the program: dotnet tool uninstall -g Fundamentals.Kernel";
    }

    private static void RequireOwn(KernelSpec spec)
    {
        if (!spec.IsOurs)
            throw new StartupException($"{spec.Folder} belongs to another product and was left unchanged.");
        if (spec.Programs.Count > 0)
            throw new StartupException($"{spec.Folder} holds the kernel that a clone of the course installed, and was left unchanged. The clone's uninstall removes it.");
    }

    // The command of a tool stays where it is when the tool is updated; the files behind it do not.
    private static string[] Program()
    {
        var program = Environment.ProcessPath!;
        return Path.GetFileNameWithoutExtension(program) == "dotnet" ? [program, typeof(Registration).Assembly.Location] : [program];
    }
}
