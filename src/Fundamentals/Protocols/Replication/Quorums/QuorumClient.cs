namespace Fundamentals.Replication;

/// <summary>
/// Client methods for a quorum store: per-request R and W, and reading and resolving siblings. Every call is recorded
/// in the store's history, where siblings appear as <c>a | b</c>.
/// </summary>
public static class QuorumClient
{
    extension(StoreClient client)
    {
        /// <summary>Reads a key with the given read quorum.</summary>
        /// <param name="key">The key.</param>
        /// <param name="reads">R, the number of replicas that must respond, from 1 to N.</param>
        /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
        /// <returns>The value, or null if the key has none. Siblings are joined as <c>a | b</c>.</returns>
        /// <exception cref="UnavailableException">Fewer than R replicas responded, or R is out of range.</exception>
        /// <exception cref="TimeoutException">No response arrived in time.</exception>
        public async Task<string?> Read(string key, int reads, TimeSpan? deadline = null) => (await client.ReadSiblings(key, reads, deadline)).Text;

        /// <summary>Reads all siblings of a key, with the causal context needed to replace them.</summary>
        /// <param name="key">The key.</param>
        /// <param name="reads">R for this request, from 1 to N, or null for the store's setting.</param>
        /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
        /// <exception cref="UnavailableException">Fewer than R replicas responded, or R is out of range.</exception>
        /// <exception cref="TimeoutException">No response arrived in time.</exception>
        public Task<QuorumAnswer> ReadSiblings(string key, int? reads = null, TimeSpan? deadline = null)
        {
            ArgumentNullException.ThrowIfNull(client);
            return client.Read<QuorumAnswer>(key, new QuorumRead(key, reads), answer => answer.Text, deadline);
        }

        /// <summary>Writes a key with the given write quorum.</summary>
        /// <param name="key">The key.</param>
        /// <param name="value">The value. Use each value only once, so that checkers can tell writes apart.</param>
        /// <param name="writes">W, the number of replicas that must acknowledge, from 1 to N.</param>
        /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
        /// <exception cref="UnavailableException">
        /// W is out of range, or fewer than W replicas acknowledged, in which case the write may have taken effect.
        /// </exception>
        /// <exception cref="TimeoutException">No response arrived in time. The write may have taken effect.</exception>
        public Task Write(string key, string value, int writes, TimeSpan? deadline = null)
        {
            ArgumentNullException.ThrowIfNull(value);
            return client.Put(key, value, writes, null, deadline);
        }

        /// <summary>Replaces the siblings that a read returned. Concurrent writes survive as siblings.</summary>
        /// <param name="key">The key.</param>
        /// <param name="value">The value.</param>
        /// <param name="instead">The result of <see cref="ReadSiblings"/> for this key.</param>
        /// <param name="writes">W for this request, from 1 to N, or null for the store's setting.</param>
        /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
        /// <exception cref="UnavailableException">W is out of range, or fewer than W replicas acknowledged.</exception>
        /// <exception cref="TimeoutException">No response arrived in time. The write may have taken effect.</exception>
        public Task Write(string key, string value, QuorumAnswer instead, int? writes = null, TimeSpan? deadline = null)
        {
            ArgumentNullException.ThrowIfNull(value);
            ArgumentNullException.ThrowIfNull(instead);
            return client.Put(key, value, writes, instead, deadline);
        }

        /// <summary>Deletes a key. With siblings, it deletes only the versions that a read returned.</summary>
        /// <param name="key">The key.</param>
        /// <param name="instead">The result of <see cref="ReadSiblings"/> for this key, or null for none.</param>
        /// <param name="writes">W for this request, from 1 to N, or null for the store's setting.</param>
        /// <param name="deadline">The timeout, or null for <see cref="SimulationOptions.CallTimeout"/>.</param>
        /// <exception cref="UnavailableException">W is out of range, or fewer than W replicas acknowledged.</exception>
        /// <exception cref="TimeoutException">
        /// No response arrived in time. The delete may have taken effect.
        /// </exception>
        public Task Delete(string key, QuorumAnswer? instead, int? writes = null, TimeSpan? deadline = null) => client.Put(key, null, writes, instead, deadline);

        private Task<WriteAnswer> Put(string key, string? value, int? writes, QuorumAnswer? instead, TimeSpan? deadline)
        {
            ArgumentNullException.ThrowIfNull(client);
            return client.Write<WriteAnswer>(key, value, new QuorumWrite(key, value, writes, instead?.Seen), deadline);
        }
    }
}
