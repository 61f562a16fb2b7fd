namespace Fundamentals.Faults;

/// <summary>Hashes a name by its length and three of its characters, which is quick even in the browser.</summary>
internal static class QuickHash
{
    private const int Prime = 397;

    public static int Mix(int hash, string name)
    {
        var summary = name is "" ? 0 : name[^1] + (name[0] * 7) + (name[name.Length / 2] * 31) + (name.Length * 61);
        return (hash * Prime) + summary;
    }
}
