using System.Text.Json.Nodes;

namespace Fundamentals.Notebooks.Packages;

/// <summary>What a restore found.</summary>
/// <param name="Versions">Every package, the needed ones too, with its version.</param>
/// <param name="Compile">The assemblies to compile against.</param>
/// <param name="Runtime">The assemblies to load.</param>
/// <param name="Native">The native libraries.</param>
/// <param name="Frameworks">The shared frameworks that they need.</param>
/// <param name="Extensions">What the packages have for notebooks, by the convention of .NET Interactive.</param>
internal sealed record RestoredPackages(
    IReadOnlyDictionary<string, string> Versions,
    IReadOnlyList<string> Compile,
    IReadOnlyList<string> Runtime,
    IReadOnlyList<string> Native,
    IReadOnlyList<string> Frameworks,
    IReadOnlyList<string> Extensions)
{
    private const string ExtensionFolder = "interactive-extensions/dotnet/";
    private static readonly string[] Kinds = ["compile", "runtime", "native"];

    /// <summary>Reads the file that a restore leaves.</summary>
    public static RestoredPackages Read(JsonObject assets)
    {
        var folders = assets["packageFolders"]!.AsObject().Select(folder => folder.Key).ToList();
        var libraries = assets["libraries"]!.AsObject();
        // The target of this machine, such as net11.0/linux-x64, comes beside that of all machines.
        var target = assets["targets"]!.AsObject().MaxBy(entry => entry.Key.Length).Value!.AsObject();
        var versions = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        List<(string Kind, string File)> files = [];
        foreach (var (id, content) in target)
        {
            var (name, version) = (id.Split('/')[0], id.Split('/')[1]);
            versions[name] = version;
            var library = libraries[id]!;
            var wanted = Kinds
                .SelectMany(kind => (content![kind]?.AsObject() ?? []).Select(entry => (kind, File: entry.Key)))
                .Concat((library["files"]?.AsArray() ?? []).Select(file => (Kind: "extension", File: file!.GetValue<string>())).Where(entry => IsExtension(entry.File)));
            foreach (var (kind, file) in wanted)
            {
                var path = Path.Combine(library["path"]!.GetValue<string>(), file);
                if (!file.EndsWith("_._", StringComparison.Ordinal) && folders.Select(folder => Path.Combine(folder, path)).FirstOrDefault(File.Exists) is { } found)
                    files.Add((kind, Path.GetFullPath(found)));
            }
        }

        return new RestoredPackages(
            versions,
            [.. files.Where(file => file.Kind == "compile").Select(file => file.File)],
            [.. files.Where(file => file.Kind == "runtime").Select(file => file.File)],
            [.. files.Where(file => file.Kind == "native").Select(file => file.File)],
            [.. target.SelectMany(library => library.Value!["frameworkReferences"]?.AsArray().Select(name => name!.GetValue<string>()) ?? []).Distinct(StringComparer.Ordinal)],
            [.. files.Where(file => file.Kind == "extension").Select(file => file.File)]);
    }

    private static bool IsExtension(string file) => file.StartsWith(ExtensionFolder, StringComparison.Ordinal)
        && file[ExtensionFolder.Length..] is var name && !name.Contains('/', StringComparison.Ordinal) && Path.GetExtension(name) is ".dll" or ".dib";
}
