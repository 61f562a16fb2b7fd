namespace Fundamentals.Cli.Kernelspecs;

/// <summary>Copies a kernel that is already built, such as the one in the tool's package.</summary>
/// <param name="source">The folder that holds it.</param>
internal sealed class PrebuiltKernel(string source) : IKernelPublisher
{
    public Task<string?> PublishAsync(string folder, CancellationToken cancellationToken)
    {
        foreach (var file in Directory.EnumerateFiles(source, "*", SearchOption.AllDirectories))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var copy = Path.Combine(folder, Path.GetRelativePath(source, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }

        return Task.FromResult<string?>(null);
    }
}
