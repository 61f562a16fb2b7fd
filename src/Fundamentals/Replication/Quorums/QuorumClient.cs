namespace Fundamentals.Replication;

/// <summary>
/// What a client can ask of a quorum store beyond reading and writing: how many owners must answer, request by request, and
/// the siblings of a key. All of it is in the store's history, siblings as the text <c>a | b</c>.
/// </summary>
public static class QuorumClient
{
    extension(StoreClient client)
    {
        /// <summary>Reads a key from as many owners as it takes.</summary>
        /// <param name="key">The key.</param>
        /// <param name="reads">How many owners must answer, from 1 to N.</param>
        /// <param name="deadline">How long to wait at most; by default as for other calls.</param>
        /// <returns>The value; null if there is none, and siblings as <c>a | b</c>.</returns>
        /// <exception cref="UnavailableException">Too few owners answer, or there are not that many.</exception>
        /// <exception cref="TimeoutException">No answer came in time.</exception>
        public async Task<string?> Read(string key, int reads, TimeSpan? deadline = null) => (await client.ReadSiblings(key, reads, deadline)).Text;

        /// <summary>Reads all values of a key that stand side by side, and what it takes to replace them.</summary>
        /// <param name="key">The key.</param>
        /// <param name="reads">How many owners must answer, from 1 to N; by default the store's own R.</param>
        /// <param name="deadline">How long to wait at most; by default as for other calls.</param>
        /// <exception cref="UnavailableException">Too few owners answer, or there are not that many.</exception>
        /// <exception cref="TimeoutException">No answer came in time.</exception>
        public Task<QuorumAnswer> ReadSiblings(string key, int? reads = null, TimeSpan? deadline = null)
        {
            ArgumentNullException.ThrowIfNull(client);
            return client.Read<QuorumAnswer>(key, new QuorumRead(key, reads), answer => answer.Text, deadline);
        }

        /// <summary>Writes a key to as many owners as it takes.</summary>
        /// <param name="key">The key.</param>
        /// <param name="value">The value. For a checker to tell writes apart, write each value once.</param>
        /// <param name="writes">How many owners must store it, from 1 to N.</param>
        /// <param name="deadline">How long to wait at most; by default as for other calls.</param>
        /// <exception cref="UnavailableException">Too few owners store it, so that it is in doubt, or there are not that many.</exception>
        /// <exception cref="TimeoutException">No answer came in time. Whether it was written is unknown.</exception>
        public Task Write(string key, string value, int writes, TimeSpan? deadline = null)
        {
            ArgumentNullException.ThrowIfNull(value);
            return client.Put(key, value, writes, null, deadline);
        }

        /// <summary>Writes a key in place of what was read, and of that alone: what others have written meanwhile stays, as a sibling.</summary>
        /// <param name="key">The key.</param>
        /// <param name="value">The value.</param>
        /// <param name="instead">What <see cref="ReadSiblings"/> of the same key answered.</param>
        /// <param name="writes">How many owners must store it, from 1 to N; by default the store's own W.</param>
        /// <param name="deadline">How long to wait at most; by default as for other calls.</param>
        /// <exception cref="UnavailableException">As for <see cref="Write(StoreClient, string, string, int, TimeSpan?)"/>.</exception>
        /// <exception cref="TimeoutException">No answer came in time. Whether it was written is unknown.</exception>
        public Task Write(string key, string value, QuorumAnswer instead, int? writes = null, TimeSpan? deadline = null)
        {
            ArgumentNullException.ThrowIfNull(value);
            ArgumentNullException.ThrowIfNull(instead);
            return client.Put(key, value, writes, instead, deadline);
        }

        /// <summary>Deletes a key, or, where versions are siblings, what was read of it, and that alone.</summary>
        /// <param name="key">The key.</param>
        /// <param name="instead">What <see cref="ReadSiblings"/> of the same key answered; null for nothing.</param>
        /// <param name="writes">How many owners must store it, from 1 to N; by default the store's own W.</param>
        /// <param name="deadline">How long to wait at most; by default as for other calls.</param>
        /// <exception cref="UnavailableException">As for <see cref="Write(StoreClient, string, string, int, TimeSpan?)"/>.</exception>
        /// <exception cref="TimeoutException">No answer came in time. Whether it was deleted is unknown.</exception>
        public Task Delete(string key, QuorumAnswer? instead, int? writes = null, TimeSpan? deadline = null) => client.Put(key, null, writes, instead, deadline);

        private Task<WriteAnswer> Put(string key, string? value, int? writes, QuorumAnswer? instead, TimeSpan? deadline)
        {
            ArgumentNullException.ThrowIfNull(client);
            return client.Write<WriteAnswer>(key, value, new QuorumWrite(key, value, writes, instead?.Seen), deadline);
        }
    }
}

/// <summary>
/// A client asks for all versions of a key, of as many owners as it likes. It is answered with <see cref="QuorumAnswer"/> or
/// <see cref="Refusal"/>.
/// </summary>
/// <param name="Key">The key.</param>
/// <param name="Reads">How many owners must answer, from 1 to N; null for the store's own R.</param>
public sealed partial record QuorumRead(string Key, int? Reads = null)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => Reads is null ? $"read {Key}" : $"read {Key}, R = {Reads}";
}

/// <summary>A client writes to as many owners as it likes. It is answered with <see cref="WriteAnswer"/> or <see cref="Refusal"/>.</summary>
/// <param name="Key">The key.</param>
/// <param name="Value">The value; null deletes the key.</param>
/// <param name="Writes">How many owners must store it, from 1 to N; null for the store's own W.</param>
/// <param name="Seen">What the client has read, and overwrites; null for nothing. Only <see cref="ConflictRule.Siblings"/> heeds it.</param>
public sealed partial record QuorumWrite(string Key, string? Value, int? Writes = null, VersionVector? Seen = null)
{
    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => (Value is null ? $"delete {Key}" : $"write {Key} = {Value}") + (Writes is null ? "" : $", W = {Writes}");
}

/// <summary>Answers a <see cref="QuorumRead"/>.</summary>
/// <param name="Values">The values that stand side by side: none if the key has no value, more than one only with <see cref="ConflictRule.Siblings"/>.</param>
/// <param name="Seen">What to write with in order to replace them; null if the store keeps no siblings.</param>
public sealed record QuorumAnswer(IReadOnlyList<string> Values, VersionVector? Seen)
{
    /// <summary>Gets the values as one text, <c>a | b</c>; null if there is none.</summary>
    public string? Text => Values.Count == 0 ? null : string.Join(" | ", Values);

    /// <summary>Writes it as a picture shows it.</summary>
    public override string ToString() => Text ?? "nothing";
}
