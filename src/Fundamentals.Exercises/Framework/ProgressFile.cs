using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Fundamentals.Exercises;

/// <summary>
/// The file beside the notebooks that remembers which exercises are solved:
/// <c>{"version": 1, "solved": ["10.1"]}</c>. It is replaced as a whole, so that a crash leaves the old or the new one;
/// what it holds besides is kept. Several notebooks may solve exercises at once. A file that cannot be understood is left
/// as it is.
/// </summary>
public sealed class ProgressFile
{
    private const string Name = ".progress.json";
    private const int Version = 1;

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true, NewLine = "\n" };

    // A name that is there twice is a mistake of whoever wrote it; without this it is noticed later, by another exception.
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    private readonly string _folder;

    private ProgressFile(string folder) => _folder = folder;

    /// <summary>
    /// The environment variable that names a folder to keep the file in, whatever folder is current: for programs that run
    /// notebooks without meaning to solve anything.
    /// </summary>
    public const string FolderVariable = "FUNDAMENTALS_PROGRESS_FOLDER";

    /// <summary>Gets the file in the folder that is current now, or in the one that <see cref="FolderVariable"/> names.</summary>
    public static ProgressFile Here =>
        new(Environment.GetEnvironmentVariable(FolderVariable) is { Length: > 0 } folder ? folder : Environment.CurrentDirectory);

    /// <summary>Gets the path of the file, which need not exist.</summary>
    public string Path => System.IO.Path.Combine(_folder, Name);

    /// <summary>Names the file in a folder.</summary>
    /// <param name="folder">The folder.</param>
    public static ProgressFile In(string folder)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(folder);
        return new ProgressFile(folder);
    }

    /// <summary>Finds the exercises that are solved. Never throws for what is in the file.</summary>
    /// <returns>Their ids; and what is wrong with the file, or null. A missing file means that none is solved.</returns>
    public (IReadOnlySet<string> Solved, string? Problem) Read()
    {
        try
        {
            return (Ids(Load()).ToHashSet(StringComparer.Ordinal), null);
        }
        catch (Exception problem) when (IsExpected(problem))
        {
            return (new HashSet<string>(StringComparer.Ordinal), $"Your saved progress could not be loaded. {Explain(problem)}");
        }
    }

    /// <summary>Adds a solved exercise. Never throws for what is in the file, nor where it cannot be written.</summary>
    /// <param name="exerciseId">The exercise.</param>
    /// <returns>Why it could not be saved, or null where it was, or was there before.</returns>
    public string? MarkSolved(string exerciseId)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(exerciseId);
        try
        {
            using var turn = new Turn(Target);
            var content = Load();
            var ids = Ids(content);
            if (ids.Contains(exerciseId))
                return null;
            content["solved"] = new JsonArray([.. ids.Append(exerciseId).Order(StringComparer.Ordinal).Select(id => JsonValue.Create(id))]);
            Replace(content.ToJsonString(Indented) + "\n");
            return null;
        }
        catch (Exception problem) when (IsExpected(problem))
        {
            return $"Your progress was not saved. {Explain(problem)}";
        }
    }

    private JsonObject Load()
    {
        if (!File.Exists(Path))
            return new JsonObject { ["version"] = Version, ["solved"] = new JsonArray() };
        if (Parse(File.ReadAllText(Path)) is not JsonObject content)
            throw new JsonException("It is not a JSON object.");
        if (content["version"] is not JsonValue version || !version.TryGetValue<int>(out var number) || number != Version)
            throw new JsonException($"Its version is not {Version}.");
        return content;
    }

    // The parser's own message is written for programmers, and counts lines from 0.
    private static JsonNode? Parse(string text)
    {
        try
        {
            return JsonNode.Parse(text, documentOptions: Strict);
        }
        catch (JsonException problem)
        {
            var place = problem.LineNumber is { } line ? $" in line {line + 1}" : "";
            throw new JsonException($"Its JSON has a mistake{place}.", problem);
        }
    }

    private static List<string> Ids(JsonObject content)
    {
        if (content["solved"] is not JsonArray solved)
            throw new JsonException("It has no list named solved.");
        return [.. solved.Select(id => id is JsonValue value && value.TryGetValue<string>(out var text) ? text : throw new JsonException("Its list of solved exercises contains a value that is not a string."))];
    }

    // A link stays, and leads to what is written.
    private string Target => File.Exists(Path) && File.ResolveLinkTarget(Path, returnFinalTarget: true) is { } end ? end.FullName : System.IO.Path.GetFullPath(Path);

    private void Replace(string content)
    {
        // A rename within a folder replaces the file at once or not at all.
        var draft = $"{Target}.{Environment.ProcessId}.new";
        try
        {
            File.WriteAllText(draft, content);
            File.Move(draft, Target, overwrite: true);
        }
        finally
        {
            File.Delete(draft);
        }
    }

    private static bool IsExpected(Exception problem) => problem is IOException or UnauthorizedAccessException or JsonException or InvalidOperationException;

    private static string Explain(Exception problem) => problem switch
    {
        JsonException => $"The file {Name} beside this notebook is invalid and was left unchanged: {problem.Message} Fix it, or delete it to start over.",
        UnauthorizedAccessException => $"The file {Name} beside this notebook is not accessible; fix its permissions, or copy the notebooks to a folder of your own.",
        _ => $"The file {Name} beside this notebook could not be read or written: {problem.GetType().Name}.",
    };

    /// <summary>While one is held, no other program of this user on this machine holds one for the same file.</summary>
    private sealed class Turn : IDisposable
    {
        private readonly Mutex? _mutex;

        public Turn(string file)
        {
            var name = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(file)));
            try
            {
                _mutex = new Mutex(initiallyOwned: false, name, new NamedWaitHandleOptions { CurrentSessionOnly = false });
                _mutex.WaitOne();
            }
            catch (AbandonedMutexException)
            {
                // Its last owner ended in between, and the file is the old or the new one.
            }
            catch (Exception problem) when (problem is PlatformNotSupportedException or IOException or UnauthorizedAccessException)
            {
                // A browser has one program only, and a system without a place for such names is no reason not to save.
            }
        }

        public void Dispose()
        {
            _mutex?.ReleaseMutex();
            _mutex?.Dispose();
        }
    }
}
