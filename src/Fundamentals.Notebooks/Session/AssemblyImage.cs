namespace Fundamentals.Notebooks.Session;

/// <summary>An assembly in memory, with its debug symbols if it has any.</summary>
internal sealed record AssemblyImage(byte[] Code, byte[]? Symbols)
{
    /// <summary>Reads an assembly, and the symbol file next to it.</summary>
    public static AssemblyImage Read(string path)
    {
        var symbols = Path.ChangeExtension(path, ".pdb");
        return new(File.ReadAllBytes(path), File.Exists(symbols) ? File.ReadAllBytes(symbols) : null);
    }
}
