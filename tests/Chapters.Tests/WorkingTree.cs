namespace Chapters.Tests;

internal static class WorkingTree
{
    /// <summary>Copies the files that a clone would have, as they are now.</summary>
    public static async Task CopyToAsync(string folder)
    {
        using var list = new ProgramRun("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], Book.Root);
        var (exitCode, output, error) = await list.EndAsync();
        Assert.True(exitCode == 0, error);
        var files = output.Split('\0', StringSplitOptions.RemoveEmptyEntries);
        foreach (var file in files.Where(file => File.Exists(Path.Combine(Book.Root, file))))
        {
            var copy = Path.Combine(folder, file);
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(Path.Combine(Book.Root, file), copy);
        }
    }
}
