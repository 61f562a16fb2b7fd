using Fundamentals.Faults;
using Fundamentals.Networking;
using Fundamentals.Replication;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises;

/// <summary>One service, deployed across the regions of a simulation and put through an incident.</summary>
internal sealed class Deployment : IDeliveryRule
{
    public const string Monitor = "monitor";
    public const string Provider = "provider";
    public const int Frankfurt = 0;
    public const int London = 1;

    private const int External = -1;

    private readonly Dictionary<string, int> _regionOf = [];
    private readonly List<AppServer> _apps = [];
    private readonly HashSet<AppServer> _crashed = [];
    private readonly ShopIncident _incident;

    private Deployment(ShopService service, ServiceDesign design, ShopIncident incident, ulong seed, MomentWatch? watch)
    {
        (Service, Design, _incident, Watch, Model) = (service, design, incident, watch, ShopModel.Of(service));
        var providerLink = new LinkOptions { Latency = 15.Milliseconds };
        Simulation = new Simulation(seed, new() { Trace = watch is not null, Link = providerLink });
        Cards = new CardProvider(watch);
        Requests = Model.DrawRequests(Simulation.Random($"{service} customers"));
    }

    public ShopService Service { get; }

    public ServiceDesign Design { get; }

    public ShopModel Model { get; }

    public Simulation Simulation { get; }

    public MomentWatch? Watch { get; }

    public List<CustomerRequest> Requests { get; }

    public List<DatabaseNode> Databases { get; } = [];

    public CardProvider Cards { get; }

    /// <summary>Gets the replicas that no disaster has destroyed.</summary>
    public IEnumerable<DatabaseNode> Survivors => Databases.Where(db => !HasLostFrankfurt || db.Region != Frankfurt);

    public bool HasLostFrankfurt => _incident == ShopIncident.RegionLoss && Simulation.Now >= ShopModel.IncidentEnds;

    /// <summary>Gets the number of bytes sent from one region to another while the shop was open.</summary>
    public long CrossRegionBytes { get; private set; }

    public int SetLimit => Service == ShopService.Stock ? ShopModel.UnitsPerProduct : int.MaxValue;

    public bool IsReadOnly => Service == ShopService.Payments && IsDuring(ShopIncident.ReadOnlyLedger, 3.Seconds);

    public static string DatabaseName(int region) => $"{ShopModel.Regions[region]}-db";

    public static Deployment Run(
        ShopService service, ServiceDesign design, ShopIncident incident, ulong seed, MomentWatch? watch = null,
        int cutOff = Frankfurt)
    {
        var shop = new Deployment(service, design, incident, seed, watch);
        if (watch is not null)
            shop.Simulation.RecordState();
        shop.AddNodes();
        shop.ScheduleFaults(cutOff);
        shop.Requests.ForEach(shop.Schedule);
        shop.RunUntilSettled();
        shop._apps.ForEach(app => app.Dispose());
        return shop;
    }

    /// <summary>Acts as the load balancer: a request goes to its own region or, if that is down, to the next.</summary>
    public void Schedule(CustomerRequest request) => Simulation.At(request.Start, () =>
        (_apps[request.Region] is { IsUp: true } own ? own : _apps.Find(app => app.IsUp)!).Serve(request));

    /// <summary>Crashes each app server once, at the worst moment: when a side effect has just been sent.</summary>
    public void CrashIfDue(AppServer app, object call)
    {
        if (_incident != ShopIncident.ServerCrashes || Simulation.Now < ShopModel.IncidentStarts + app.Region.Seconds)
            return;
        var isSideEffect = Service == ShopService.Payments ? call is CardProvider.Charge : call is AddItem;
        if (isSideEffect && _apps.TrueForAll(other => other.IsUp) && _crashed.Add(app))
            Crash(app.Name, Simulation.Now + 0.1.Milliseconds, 500.Milliseconds);
    }

    public void Meter(int crossRegionBytes)
    {
        if (Simulation.Now >= ShopModel.Opens && Simulation.Now < ShopModel.Closes)
            CrossRegionBytes += crossRegionBytes;
    }

    /// <summary>Picks the replica to call. Discovery is instant, but a deposed leader keeps its region.</summary>
    public string Route(int region, bool isRead)
    {
        var local = Databases.Find(db => db.Region == region) ?? Databases[0];
        var staysLocal = !Design.HasLeader || (isRead && Design.Reads == ReadFrom.LocalReplica);
        return staysLocal || local.LeaderSince is not null ? local.Name : Databases.MaxBy(db => db.LeaderSince)!.Name;
    }

    DeliveryDecision? IDeliveryRule.Decide(Message message, RandomStream random)
    {
        var (from, to) = (_regionOf[message.From], _regionOf[message.To]);
        if (from == to)
            return null;

        // Replication messages count only with their envelope here. The replica that takes a write meters its copies.
        if (from != External && to != External)
            Meter(MessageSize.Of(message.Body) + (message.Body is AddItem or ReadAnswer ? ShopModel.BytesPerRecord : 0));
        return IsDuring(ShopIncident.PacketLoss, 6.Seconds) && random.Chance(0.1)
            ? DeliveryDecision.Drop("packet loss")
            : null;
    }

    private bool IsDuring(ShopIncident incident, TimeSpan length) => _incident == incident
        && Simulation.Now >= ShopModel.IncidentStarts && Simulation.Now < ShopModel.IncidentStarts + length;

    private void AddNodes()
    {
        (string Name, int Region)[] replicas = Design.Replication switch
        {
            ReplicationMode.SingleRegion => [(DatabaseName(Frankfurt), Frankfurt)],
            ReplicationMode.MultiZone => [(DatabaseName(Frankfurt), Frankfurt), ("fra-db2", Frankfurt), ("fra-db3", Frankfurt)],
            _ => [.. ShopModel.Regions.Select((_, region) => (DatabaseName(region), region))],
        };
        var names = Array.ConvertAll(replicas, replica => replica.Name);
        if (Service == ShopService.Payments)
            Add(Provider, External, Cards);
        for (var region = 0; region < ShopModel.Regions.Length; region++)
        {
            _apps.Add(new AppServer(this, region));
            Add(_apps[^1].Name, region, _apps[^1]);
            if (Design.HasQueue)
                Add(WriteQueue.NameOf(region), region, new WriteQueue(_apps[^1].Name));
        }

        foreach (var (name, region) in replicas)
        {
            Databases.Add(new DatabaseNode(this, new Peers(name, [.. names.Except([name])]), region));
            Add(name, region, Databases[^1]);
        }

        if (Design.HasMonitor)
            Add(Monitor, London, new FailoverMonitor(new Peers(Monitor, names), names[0], 1.Seconds, quorum: 2));

        var places = _regionOf.Where(node => node.Value != External).Select(node => (node.Key, ShopModel.Cities[node.Value]));
        RoundTrips.IbmCloud2024.Place(Simulation.Network, places, jitter: 0.05);
        Simulation.Network.Install(this);
    }

    private void Add(string name, int region, IStateMachine node)
    {
        _regionOf.Add(name, region);
        Simulation.AddNode(name, node);
    }

    private void ScheduleFaults(int cutOff)
    {
        List<ScheduledFault> faults = [];

        // The other Raft nodes start late, so that every design begins with its leader in Frankfurt.
        foreach (var db in Databases.Skip(1).Where(_ => Design.Replication is ReplicationMode.Raft or ReplicationMode.MultiZone))
            faults.Add(new(Fault.Pause(db.Name), TimeSpan.Zero, 1.Seconds));
        var sides = _regionOf.Where(node => node.Value != External)
            .ToLookup(node => node.Value == cutOff, node => node.Key);
        if (_incident is ShopIncident.Partition or ShopIncident.RegionLoss)
            faults.Add(new(Fault.Partition(sides[true], sides[false]), ShopModel.IncidentStarts, 3.Seconds));
        new FaultSchedule(faults).Install(Simulation);

        if (_incident == ShopIncident.ColdCache)
            Simulation.At(ShopModel.IncidentStarts, () => _apps.ForEach(app => app.EmptyCache()));
        if (_incident == ShopIncident.ServerCrashes)
            Crash(DatabaseName(Frankfurt), ShopModel.IncidentEnds, 3.Seconds);
        if (_incident != ShopIncident.RegionLoss)
            return;
        foreach (var name in sides[true])
            Crash(name, ShopModel.IncidentEnds, downtime: null);
        Simulation.At(ShopModel.IncidentEnds, () => Requests.ForEach(one => one.IsQueued &= one.Region != Frankfurt));

        // A cache that nothing can refill only postpones the outage, and mustn't hide it by outlasting a short run.
        if (Design.IsOnlyInFrankfurt)
            Simulation.At(ShopModel.IncidentEnds, () => _apps.ForEach(app => app.EmptyCache()));
    }

    private void Crash(string name, TimeSpan at, TimeSpan? downtime) => Simulation.At(at, () =>
    {
        var crash = Simulation.Faults.Crash(name);
        _apps.Find(app => app.Name == name)?.Crash();
        Databases.Find(db => db.Name == name)?.LeaderSince = null;
        if (downtime is { } time)
            Simulation.At(at + time, crash.Dispose);
    });

    /// <summary>Runs until every customer has a response and, within reason, the background work is done.</summary>
    private void RunUntilSettled()
    {
        bool HasBackgroundWork() => Requests.Exists(one => one.IsQueued)
            || (Design.RecordFirst && Survivors.Any(db => db.PendingOrders.Length > 0));

        Simulation.RunUntil(ShopModel.Closes + 1.Seconds);
        while (Requests.Exists(one => one.End < one.Start) || (Simulation.Now < 25.Seconds && HasBackgroundWork()))
            Simulation.RunFor(1.Seconds);
        Simulation.RunFor(500.Milliseconds);
    }
}
