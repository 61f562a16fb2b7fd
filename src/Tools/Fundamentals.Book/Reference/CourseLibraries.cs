using Fundamentals.Book.Pages;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Fundamentals.Book.Reference;

/// <summary>Loads the libraries for the API reference, from a checkout or the tool's copy of the course.</summary>
internal static class CourseLibraries
{
    private const string Labs = "Fundamentals.Labs";

    private static readonly string[] Built =
    [
        "Fundamentals.Core", "Fundamentals",
        "Fundamentals.Charts", "Fundamentals.Controls", "Fundamentals.Integrations", "Fundamentals.Exercises",
    ];

    /// <summary>Says whether a folder has the course's libraries, as opposed to someone's own notebooks.</summary>
    public static bool AreIn(string root) =>
        Directory.Exists(LabsFolder(root)) && Built.All(name => File.Exists(AssemblyPath(root, name)));

    /// <summary>
    /// Loads the libraries with their XML docs. The lab library is read from its source, because building the CLI
    /// doesn't build it. Types from NuGet packages stay unresolved, which is enough to show their names.
    /// </summary>
    public static ApiSurface Load(string root)
    {
        var libraries = Built.Select(name => WithDocs(AssemblyPath(root, name))).ToList();
        var sources = Directory.GetFiles(LabsFolder(root), "*.cs", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal).Select(File.ReadAllText);
        var compilation = Compile(Labs, sources, libraries);
        var assemblies = libraries.Select(compilation.GetAssemblyOrModuleSymbol).OfType<IAssemblySymbol>();
        return new ApiSurface(compilation, [.. assemblies, compilation.Assembly]);
    }

    /// <summary>Compiles source files against the framework and the given libraries, without emitting them.</summary>
    public static Compilation Compile(
        string name, IEnumerable<string> sources, IEnumerable<MetadataReference> libraries)
    {
        var framework = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => Path.GetFileName(path).StartsWith("System.", StringComparison.Ordinal))
            .Select(path => MetadataReference.CreateFromFile(path));
        return CSharpCompilation.Create(
            name,
            sources.Append(SessionUsings.AsGlobalUsings).Select(text => CSharpSyntaxTree.ParseText(text)),
            [.. framework, .. libraries],
            new(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable));
    }

    private static PortableExecutableReference WithDocs(string path) => MetadataReference.CreateFromFile(
        path, documentation: XmlDocumentationProvider.CreateFromFile(Path.ChangeExtension(path, ".xml")));

    // The folder that notebooks load the libraries from.
    private static string AssemblyPath(string root, string name) =>
        Path.Combine(root, "artifacts", "bin", "Fundamentals.Exercises", $"{name}.dll");

    private static string LabsFolder(string root) => Path.Combine(root, "src", Labs);
}
