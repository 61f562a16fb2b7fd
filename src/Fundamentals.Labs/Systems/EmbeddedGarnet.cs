using System.IO.Compression;
using System.Runtime.InteropServices;

namespace Fundamentals.Labs;

/// <summary>The Garnet server that this library carries for machines without Redis.</summary>
internal static class EmbeddedGarnet
{
    /// <summary>The <c>dotnet</c> that this process runs on, which a kernel may not have on its PATH.</summary>
    public static readonly ServerProgram Host = new("dotnet", Apt: "dotnet-runtime-10.0", Brew: "dotnet")
    {
        // The runtime is in <root>/shared/Microsoft.NETCore.App/<version>.
        Folders = [Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory())],
    };

    /// <summary>Unpacks the program into a server's folder, and returns the file for <see cref="Host"/> to run.</summary>
    public static string ExtractTo(string folder)
    {
        var program = Path.Combine(folder, "program");
        using var archive = typeof(EmbeddedGarnet).Assembly.GetManifestResourceStream("garnet.zip")!;
        ZipFile.ExtractToDirectory(archive, program, overwriteFiles: true);
        return Path.Combine(program, "Fundamentals.Garnet.dll");
    }
}
