using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>One write to a quorum store in three cities, followed by a read in each of them.</summary>
/// <param name="Data">What is written and read.</param>
/// <param name="Quorums">The store's quorums.</param>
/// <param name="WriterCity">Where the write is made.</param>
/// <param name="CutOffCity">The city that can't reach the others, or null for a healthy network.</param>
internal sealed record ThreeCityRun(ShopData Data, (int W, int R) Quorums, string WriterCity, string? CutOffCity)
{
    public const int ReadAfterMs = 10;

    private const string NewValue = "new";

    public static IReadOnlyList<string> Cities { get; } = ["Frankfurt", "Washington DC", "Tokyo"];

    /// <summary>Simulates the run, and returns what happened to its write and its reads.</summary>
    public List<CityRequest> Play(Action<Simulation> watch)
    {
        var sim = BuildStore();
        watch(sim);
        List<CityRequest> requests = [];

        sim.AddUser("writer", at: WriterCity, async user =>
            requests.Add(await Send(user, Data.Write, new WriteRequest(Data.Key, NewValue))));
        sim.Run();
        var isWriteCompleted = !requests[0].HasFailed;

        foreach (var city in Cities)
            sim.AddUser($"reader in {city}", at: city, after: ReadAfterMs.Milliseconds, Read);
        sim.Run();
        return requests;

        async Task Read(Client user)
        {
            var read = await Send(user, Data.Read, new ReadRequest(Data.Key));
            var missesWrite = read.Response is ReadAnswer { Value: not NewValue };
            requests.Add(read with { IsStale = isWriteCompleted && missesWrite });
        }
    }

    public string Describe()
    {
        var network = CutOffCity is null ? "on a healthy network" : $"while {CutOffCity} is cut off";
        return $"“{Data.Key}” with W = {Quorums.W} and R = {Quorums.R}, {network}";
    }

    private Simulation BuildStore()
    {
        var sim = new Simulation(seed: 1, new() { Trace = false });
        var options = new QuorumOptions { WriteQuorum = Quorums.W, ReadQuorum = Quorums.R };
        sim.AddNodes(Cities, peers => new QuorumReplica(peers, options));
        RoundTrips.IbmCloud2024.Place(sim.Network, Cities.Select(city => (city, city)));
        if (CutOffCity is not null)
            sim.Faults.Isolate(CutOffCity);
        return sim;
    }

    private async Task<CityRequest> Send(Client user, ShopOperation operation, object body)
    {
        var start = user.Now;
        object? response;
        try
        {
            response = await user.Call(user.Home, body);
        }
        catch (Exception error) when (error.IsFailedCall())
        {
            response = null;
        }

        var waitMs = Math.Round((user.Now - start).TotalMilliseconds);
        return new CityRequest(this, operation, user.Home, waitMs, response);
    }
}
