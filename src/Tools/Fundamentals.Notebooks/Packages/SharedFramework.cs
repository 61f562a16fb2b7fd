using System.Runtime.InteropServices;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Packages;

/// <summary>What is installed beside .NET's own libraries, such as ASP.NET Core: projects refer to it by name, and no package holds it.</summary>
internal static class SharedFramework
{
    /// <summary>The name of ASP.NET Core's.</summary>
    public const string Web = "Microsoft.AspNetCore.App";

    /// <summary>What a cell reads where a program says <c>#:sdk Microsoft.NET.Sdk.Web</c>: the framework, and the namespaces that come with it.</summary>
    public const string WebSdk = $"""
        #r "nuget: {Web}"
        using Microsoft.AspNetCore.Builder;
        using Microsoft.AspNetCore.Hosting;
        using Microsoft.AspNetCore.Http;
        using Microsoft.AspNetCore.Routing;
        using Microsoft.Extensions.Configuration;
        using Microsoft.Extensions.DependencyInjection;
        using Microsoft.Extensions.Hosting;
        using Microsoft.Extensions.Logging;
        using System.Net.Http.Json;
        """;

    private static readonly string[] Names = ["Microsoft.NETCore.App", Web, "Microsoft.WindowsDesktop.App"];

    /// <summary>Tells whether a name is a shared framework's rather than a package's.</summary>
    public static bool Is(string name) => Names.Contains(name, StringComparer.OrdinalIgnoreCase);

    /// <summary>Makes one loadable.</summary>
    /// <returns>The files to compile against.</returns>
    /// <exception cref="PackageException">It is not installed in the version of the .NET that runs here.</exception>
    public static IReadOnlyList<string> Open(string name, SessionLoadContext loadContext)
    {
        var runtime = Path.GetFullPath(Path.TrimEndingDirectorySeparator(RuntimeEnvironment.GetRuntimeDirectory()));
        var all = Path.Combine(Path.GetDirectoryName(Path.GetDirectoryName(runtime)!)!, name);
        var (major, minor) = (Environment.Version.Major, Environment.Version.Minor);
        var folder = (Directory.Exists(all) ? Directory.GetDirectories(all) : [])
            .Where(version => Version.TryParse(Path.GetFileName(version), out var found) && (found.Major, found.Minor) == (major, minor))
            .MaxBy(version => Version.Parse(Path.GetFileName(version)))
            ?? throw new PackageException($"{name} {major}.{minor} is a part of .NET that is not installed here: {all} has no such version. Install that runtime, where there is one for this system.");
        foreach (var file in Directory.EnumerateFiles(folder, "*.dll"))
            loadContext.AddFile(file, withFolder: false);
        return [.. FrameworkReferences.Files(folder).Where(file => FrameworkReferences.Find(Path.GetFileNameWithoutExtension(file)) is null)];
    }
}
