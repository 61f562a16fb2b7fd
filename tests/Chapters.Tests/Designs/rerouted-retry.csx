// A retry goes to the next database when a breaker opens. Remembering each key's database only helps until a crash.
record PlaceOrder(string Key, string Item);

void Api(Service app, bool isFixed)
{
    var ring = ConsistentHashRing.Of("db 1", "db 2", "db 3");
    var (chosen, openUntil) = (new Dictionary<string, string>(), new Dictionary<string, DateTimeOffset>());
    app.Map(async (PlaceOrder request) =>
    {
        var healthy = ring.PreferenceList(request.Key, 3).Where(db => openUntil.GetValueOrDefault(db) <= app.Now);
        chosen.TryAdd(request.Key, isFixed ? ring.NodeFor(request.Key) : healthy.FirstOrDefault("db 1"));
        try
        {
            return await app.Call<string>(chosen[request.Key], request, timeout: 300.Milliseconds);
        }
        catch (TimeoutException)
        {
            openUntil[chosen[request.Key]] = app.Now + 5.Seconds;
            throw;
        }
    });
}

void Run(Simulation sim, bool isFixed)
{
    var (rows, confirmed) = (new HashSet<(string Database, string Key)>(), 0);
    sim.Network.Options = new() { Latency = Latency.Uniform(5.Milliseconds, 15.Milliseconds) };
    sim.AddService("api", app => Api(app, isFixed));
    foreach (var name in new[] { "db 1", "db 2", "db 3" })
    {
        sim.AddDurableService(name, db =>
        {
            db.Map((PlaceOrder request) => { rows.Add((name, request.Key)); });
            db.Show(() => string.Join(", ", rows.Where(row => row.Database == name).Select(row => row.Key)));
        });
    }

    foreach (var (user, key, at) in new[] { ("Ann", "a7", 1), ("Bob", "b2", 8), ("Cleo", "c5", 9), ("Dan", "c1", 20) })
    {
        sim.AddUser(user, after: at.Seconds, async app =>
        {
            while (true)
            {
                try { await app.Call("api", new PlaceOrder(key, "mug"), timeout: 2.Seconds); break; }
                catch (Exception error) when (error is TimeoutException or UnavailableException) { await app.Delay(1.Seconds); }
            }

            confirmed++;
        });
    }

    sim.Never("one tap becomes two orders", () => rows.DistinctBy(row => row.Key).Count() < rows.Count);
    sim.Eventually("everyone has a confirmation", () => confirmed == 4);
    sim.RunFor(60.Seconds);
}
