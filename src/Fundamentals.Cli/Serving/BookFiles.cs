using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.FileProviders.Physical;
using Microsoft.Extensions.Primitives;

namespace Fundamentals.Cli.Serving;

/// <summary>
/// The files in a book's folder. <see cref="PhysicalFileProvider"/> alone reports the length of a symbolic link instead
/// of its target's, which would truncate the response.
/// </summary>
/// <param name="folder">The folder, as a full path.</param>
internal sealed class BookFiles(string folder) : IFileProvider, IDisposable
{
    private readonly PhysicalFileProvider _files = new(folder, ExclusionFilters.None);

    public IFileInfo GetFileInfo(string subpath)
    {
        var file = _files.GetFileInfo(subpath);
        return file is { Exists: true, PhysicalPath: { } path }
            && File.ResolveLinkTarget(path, returnFinalTarget: true) is FileInfo target
                ? new PhysicalFileInfo(target)
                : file;
    }

    public IDirectoryContents GetDirectoryContents(string subpath) => _files.GetDirectoryContents(subpath);

    public IChangeToken Watch(string filter) => NullChangeToken.Singleton;

    public void Dispose() => _files.Dispose();
}
