using Fundamentals.Histories;
using Fundamentals.Replication;

namespace Fundamentals.Exercises.Tests.ConsistencyModels;

public sealed class ReadOwnTests() : AnswerTests<Func<StoreClient, string, long, Task<string?>>>(Chapter04.ReadYourWrites, cases: 12)
{
    protected override Answers RightAnswers =>
    [
        (client, key, written) => Read(client, key, found => Version(found) >= written),
    ];

    protected override Answers Stubs => [async (client, key, _) => await client.Read(key) is null ? throw new NotSolvedException() : null];

    protected override Replies WrongAnswers =>
    [
        ("older than what the client has written", (client, key, _) => client.Read(key)),
        ("doesn't try the local replica first", (client, key, _) => Read(client, key, _ => false, skipNear: true)),
        ("An equal version is fresh enough", (client, key, written) => Read(client, key, found => Version(found) > written)),
        ("An equal version is fresh enough", (client, key, _) => Read(client, key, _ => false)),
        ("\"10\" comes before \"9\"", (client, key, written) => Read(client, key, found => string.CompareOrdinal(found ?? "0", $"{written}") >= 0)),
        ("is ahead of the client's last write … dan", (client, key, written) =>
            Read(client, key, found => written == 0 || Version(found) == written)),
        ("when neither server responds", async (client, key, written) =>
        {
            var isReplicaDown = false;
            try
            {
                return await Read(client, key, found => Version(found) >= written, isCaught: _ => isReplicaDown = true);
            }
            catch (TimeoutException) when (isReplicaDown)
            {
                return null;
            }
        }),
        ("doesn't restore client.Replica … threw TimeoutException", async (client, key, written) =>
        {
            try
            {
                return await Read(client, key, found => Version(found) >= written);
            }
            catch (TimeoutException)
            {
                client.Replica = "primary";
                throw;
            }
        }),
        ("doesn't restore client.Replica", async (client, key, written) =>
        {
            var found = await client.Read(key);
            if (Version(found) >= written)
                return found;
            client.Replica = "primary";
            return await client.Read(key);
        }),
        ("when the primary is unavailable", async (client, key, written) =>
        {
            string? stale = null;
            try
            {
                return await Read(client, key, found => Version(stale = found) >= written);
            }
            catch (TimeoutException) when (stale is not null)
            {
                return stale;
            }
        }),
        ("doesn't fall back to the primary", (client, key, written) => Read(client, key, found => Version(found) >= written, isCaught: _ => false)),
        ("doesn't fall back to the primary", (client, key, written) => Read(client, key, found => Version(found) >= written, isCaught: error => error is UnavailableException)),
        ("doesn't fall back to the primary", (client, key, written) => Read(client, key, found => Version(found) >= written, isCaught: error => error is TimeoutException)),
        ("doesn't fall back to the primary", async (client, key, written) =>
        {
            while (true)
            {
                if (await client.Read(key) is var found && Version(found) >= written)
                    return found;
                await client.Delay(TimeSpan.FromMilliseconds(50));
            }
        }),
        ("no replica returned", async (client, key, written) => await Read(client, key, found => Version(found) >= written) is { } found ? $"{Version(found) + 1}" : "1"),
        ("threw FormatException", (_, _, _) => throw new FormatException("hm")),
        ("every request it made succeeded", async (client, key, written) =>
            await client.Read(key) is var found && Version(found) >= written ? found : throw new UnavailableException("no")),
        ("never completes", async (client, key, written) =>
        {
            while (Version(await client.Read(key)) < written + 100)
                await client.Delay(TimeSpan.FromMilliseconds(100));
            return null;
        }),
        ("Return the primary's response", async (client, key, written) =>
        {
            var (local, value) = (client.Replica, await client.Read(key));
            client.Replica = "primary";
            if (long.Parse(value ?? "0") < written)
                await client.Read(key);
            client.Replica = local;
            return value;
        }),
    ];

    private static async Task<string?> Read(StoreClient client, string key, Func<string?, bool> isEnough, bool skipNear = false, Func<Exception, bool>? isCaught = null)
    {
        var near = client.Replica;
        try
        {
            if (!skipNear && await client.Read(key) is var found && isEnough(found))
                return found;
        }
        catch (Exception error) when (isCaught?.Invoke(error) ?? error is UnavailableException or TimeoutException)
        {
            // The primary may answer.
        }

        client.Replica = "primary";
        try
        {
            return await client.Read(key);
        }
        finally
        {
            client.Replica = near;
        }
    }

    private static long Version(string? value) => long.Parse(value ?? "0");
}
