using System.Reflection;
using Microsoft.CodeAnalysis;

namespace Fundamentals.Notebooks.Session;

/// <summary>Finds the libraries that cells refer to, where the host has them: in files, or loaded already.</summary>
/// <param name="workingDirectory">The folder that relative paths start from.</param>
internal abstract class SessionReferences(string workingDirectory) : MetadataReferenceResolver
{
    /// <summary>Gets what every cell can refer to: the .NET libraries and the host's own display functions.</summary>
    public abstract IReadOnlyList<MetadataReference> Framework { get; }

    /// <summary>Gets the analyzers of the libraries that cells have referenced so far.</summary>
    public LibraryAnalyzers Analyzers => field ??= new LibraryAnalyzers(Load);

    /// <inheritdoc/>
    public override bool ResolveMissingAssemblies => true;

    /// <summary>Finds the full path that a path in a directive means.</summary>
    /// <param name="path">The path as written.</param>
    /// <param name="writtenIn">The file it is written in; a cell's name is not rooted, and stands for the working directory.</param>
    public string FullPath(string path, string? writtenIn)
    {
        var folder = Path.IsPathRooted(writtenIn) ? Path.GetDirectoryName(writtenIn)! : workingDirectory;
        return Path.GetFullPath(Path.Combine(folder, path));
    }

    /// <summary>Tells why what a directive names cannot be used, though it may well be there; null if nothing speaks against it.</summary>
    /// <param name="reference">What it names.</param>
    /// <param name="baseFilePath">The file it is written in.</param>
    public abstract string? Objection(string reference, string? baseFilePath);

    /// <inheritdoc/>
    public override bool Equals(object? other) => ReferenceEquals(this, other);

    /// <inheritdoc/>
    public override int GetHashCode() => System.Runtime.CompilerServices.RuntimeHelpers.GetHashCode(this);

    /// <summary>Loads an assembly from where the libraries are.</summary>
    protected abstract Assembly Load(AssemblyName name);
}
