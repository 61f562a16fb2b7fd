using System.Reflection;
using Fundamentals.Notebooks.Session;
using Microsoft.DotNet.Interactive;
using Microsoft.DotNet.Interactive.Commands;

namespace Fundamentals.Notebooks.Packages;

/// <summary>
/// What packages bring for notebooks: extensions of .NET Interactive, of which most register how the package's types are
/// shown. Its library is loaded with the first of them.
/// </summary>
internal sealed class NotebookExtensions(SessionLoadContext loadContext)
{
    private readonly HashSet<string> _known = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Loads the extensions that are not loaded yet.</summary>
    /// <param name="files">The files that packages have for notebooks.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>A line for each that does not work here.</returns>
    public IReadOnlyList<string> Load(IEnumerable<string> files, CancellationToken cancellationToken) =>
        [.. files.Where(_known.Add).Select(file => Load(file, cancellationToken)).OfType<string>()];

    private string? Load(string file, CancellationToken cancellationToken)
    {
        if (!file.EndsWith(".dll", StringComparison.OrdinalIgnoreCase))
            return $"{file} is a script for .NET Interactive's own kernels, and was not run.";
        try
        {
            loadContext.AddFile(file, withFolder: false);
            foreach (var type in loadContext.LoadFromAssemblyName(AssemblyName.GetAssemblyName(file)).ExportedTypes.Where(IsExtension))
                // On the pool: the thread of the cells waits here, and what awaits on it would, too.
                Task.Run(() => StartAsync((IKernelExtension)Activator.CreateInstance(type)!), cancellationToken).WaitAsync(cancellationToken).GetAwaiter().GetResult();
            return null;
        }
#pragma warning disable CA1031 // It may throw anything, and the package itself can be used all the same.
        catch (Exception e) when (e is not (OperationCanceledException or ThreadInterruptedException))
#pragma warning restore CA1031
        {
            return $"The notebook extension {Path.GetFileName(file)} does not work here: {e.GetBaseException().Message}";
        }
    }

    // Formatters hold for the whole process. Commands that an extension adds to this kernel are lost, and other languages
    // that it looks for in it are not there.
    private static async Task StartAsync(IKernelExtension extension)
    {
        using var kernel = new CompositeKernel();
        using var context = KernelInvocationContext.GetOrCreateAmbientContext(new SubmitCode(""));
        await extension.OnLoadAsync(kernel);
    }

    private static bool IsExtension(Type type) => type is { IsAbstract: false, ContainsGenericParameters: false } && typeof(IKernelExtension).IsAssignableFrom(type);
}
