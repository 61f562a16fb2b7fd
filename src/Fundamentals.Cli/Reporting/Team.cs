using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Reporting;

/// <summary>The people whose exports are in a folder.</summary>
internal sealed class Team
{
    private readonly OrderedDictionary<string, Person> _people = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _filesByHash = [];
    private readonly List<string> _skipped = [];

    public IReadOnlyList<Person> People => _people.Values;

    /// <summary>Gets a sentence about each file that wasn't used.</summary>
    public IReadOnlyList<string> Skipped => _skipped;

    /// <summary>Reads a folder. Ann.json and Ann.zip are one person, who used both the book and VS Code.</summary>
    public static Team Read(string folder, CancellationToken cancellationToken)
    {
        var team = new Team();
        // Without the extensions, "Ann" comes before its copy "Ann (1)".
        var paths = Directory.GetFileSystemEntries(folder)
            .Where(path => !Path.GetFileName(path).StartsWith('.'))
            .OrderBy(Path.GetFileNameWithoutExtension, StringComparer.OrdinalIgnoreCase)
            .ThenBy(path => path, StringComparer.Ordinal);
        foreach (var path in paths)
        {
            cancellationToken.ThrowIfCancellationRequested();
            team.AddOrSkip(path);
        }

        return team;
    }

    private static byte[] ReadExport(string path, Person person)
    {
        if (Directory.Exists(path))
            throw new ExportException("is a folder. Put its exports next to the others, without unzipping them.");
        if (!InputFile.HasContent(path))
            throw new ExportException($"is empty, or larger than {InputFile.MaxMegabytes} MB.");
        return Path.GetExtension(path).ToLowerInvariant() switch
        {
            ".json" => BookExport.Read(path, person),
            ".zip" => EditorExport.Read(path, person),
            _ => throw ExportException.NotAnExport(),
        };
    }

    private void AddOrSkip(string path)
    {
        try
        {
            Add(path);
        }
        catch (ExportException e)
        {
            _skipped.Add($"{Path.GetFileName(path)} {e.Message}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            _skipped.Add($"{Path.GetFileName(path)} can't be read: {e.Message}");
        }
    }

    private void Add(string path)
    {
        var person = new Person(Path.GetFileNameWithoutExtension(path));
        var hash = Convert.ToHexString(ReadExport(path, person));
        if (!_filesByHash.TryAdd(hash, Path.GetFileName(path)))
            throw new ExportException($"has the same content as {_filesByHash[hash]}.");
        if (!_people.TryAdd(person.Name, person))
            _people[person.Name].Add(person);
    }
}
