using System.Text;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Cli.Serving;

/// <summary>Records which inputs a folder was built from, and notices if something else writes to it later.</summary>
/// <param name="file">The file that holds the record.</param>
/// <param name="output">The folder that the build writes.</param>
internal sealed class BuildStamp(string file, string output)
{
    private const int Version = 1;

    /// <summary>Says whether the folder is exactly as a build from these inputs left it.</summary>
    public bool Matches(string inputs) => File.Exists(file) && File.ReadAllText(file) == TextFor(inputs);

    /// <summary>Records a finished build.</summary>
    /// <param name="inputs">Their fingerprint from before the build, so that an edit during it isn't missed.</param>
    public void Write(string inputs) => AtomicFile.Write(file, Encoding.UTF8.GetBytes(TextFor(inputs)));

    private string TextFor(string inputs) => $"{Version} {inputs} {Fingerprint.OfTimes(Fingerprint.FilesIn(output))}";
}
