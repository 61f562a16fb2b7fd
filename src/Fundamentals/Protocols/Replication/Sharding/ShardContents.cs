namespace Fundamentals.Replication;

/// <summary>Helpers for the contents of a shard.</summary>
internal static class ShardContents
{
    /// <summary>Writes a key, or deletes it if the value is null.</summary>
    public static void Put(this SortedDictionary<string, string> contents, string key, string? value)
    {
        if (value is null)
            contents.Remove(key);
        else
            contents[key] = value;
    }
}
