using System.Reflection;

namespace Chapters.Tests.Compatibility;

/// <summary>Runs the .NET SDK's ApiCompat tool.</summary>
internal static class ApiCompat
{
    public static string CurrentBuildOf(string library) =>
        Path.Combine(Book.Root, "artifacts", "bin", Path.GetFileNameWithoutExtension(library), Path.GetFileName(library));

    public static async Task<(int ExitCode, string Report)> CompareAsync(
        IEnumerable<string> before, IEnumerable<string> after, params string[] options)
    {
        var tool = typeof(ApiCompat).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Single(metadata => metadata.Key == "ApiCompat").Value!;
        using var run = new ProgramRun("dotnet",
        [
            tool, "--left", string.Join(',', before), "--right", string.Join(',', after),
            "--enable-rule-cannot-change-parameter-name", .. options,
        ]);
        var (exitCode, output, error) = await run.EndAsync();
        return (exitCode, output + error);
    }
}
