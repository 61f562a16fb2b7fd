using Fundamentals.Histories;
using Fundamentals.Integrations;
using Fundamentals.Replication;
using Fundamentals.Simulator;
using Microsoft.Extensions.Caching.Memory;

namespace Fundamentals.Exercises;

/// <summary>A service's app server in one region. It applies the design's cache, limit, retries and fallback.</summary>
internal sealed class AppServer(Deployment shop, int region) : Protocol(Peers.None), IDisposable
{
    private readonly MemoryCache _cache = shop.Simulation.CreateMemoryCache();
    private readonly Dictionary<string, ReadAnswer> _lastCached = [];
    private readonly List<CustomerRequest> _serving = [];
    private int _inFlight;

    public string Name { get; } = $"{ShopModel.Regions[region]}-app";

    public int Region => region;

    public bool IsUp { get; private set; }

    private ServiceDesign Design => shop.Design;

    private TimeSpan Now => shop.Simulation.Now;

    public void EmptyCache()
    {
        _cache.Clear();
        _lastCached.Clear();
    }

    /// <summary>Loses everything in memory. The customers who are waiting get no response, and leave.</summary>
    public void Crash()
    {
        foreach (var request in _serving)
            (request.End, request.IsInterrupted) = (Now, true);
        _serving.Clear();
        (IsUp, _inFlight) = (false, 0);
        EmptyCache();
    }

    public void Serve(CustomerRequest request)
    {
        request.Region = region;
        _serving.Add(request);
        shop.Watch?.Note(Node, request, $"{request}");
        if (request.Item is null && Design.HasCache && _cache.TryGetValue(request.Key, out var cached))
            Respond(request, cached, "cache hit");
        else
            TryWithRetries(request, retry: 0);
    }

    public void Dispose() => _cache.Dispose();

    protected override void Start()
    {
        IsUp = true;

        // The cache starts warm, with entries of all ages, as if the service had been running for a while.
        for (var key = 1; Design.HasCache && Now == TimeSpan.Zero && key <= shop.Model.Keys; key++)
            Cache(shop.Model.KeyOf(key), new(null), ShopModel.Opens + (Design.CacheTtl * Node.Random.NextDouble()));
        if (Design.RecordFirst && region == Deployment.London)
            RecoverPendingOrders(seenBefore: []);
    }

    protected override void Receive(Message message)
    {
        // Anything but a delivery from the queue is a response that has arrived after its timeout.
        if (message.Body is not CustomerRequest queued)
            return;
        Attempt(queued, TimeSpan.MaxValue, response =>
        {
            if (response is not null)
                Reply(message, new WriteAnswer());
        });
    }

    /// <summary>The recovery job, which repeats each payment that is pending in two polls in a row.</summary>
    private void RecoverPendingOrders(string[] seenBefore) => After(1.Seconds, "recovery job", () =>
        CollectReplies<string[]>(
            [shop.Route(region, isRead: false)], new ListPending(), quorum: 1, retryInterval: null, Design.Timeout,
            otherwise: _ => RecoverPendingOrders(seenBefore),
            then: got =>
            {
                foreach (var order in got[0].Intersect(seenBefore))
                    Attempt(new(region, Now, order, AddItem.Paid), TimeSpan.MaxValue, _ => { });
                RecoverPendingOrders(got[0]);
            }));

    private void TryWithRetries(CustomerRequest request, int retry)
    {
        var deadline = request.Start + ShopModel.Deadline;
        Attempt(request, deadline, response =>
        {
            if (response is not null)
            {
                Respond(request, response);
                return;
            }

            var wait = Design.Backoff * (1 << retry) * Node.Random.NextDouble();
            if (retry < Design.Retries && Now + wait < deadline)
                After(wait, "backoff", () => TryWithRetries(request, retry + 1));
            else
                FallBack(request);
        });
    }

    private void FallBack(CustomerRequest request)
    {
        if (request.Item is not null && Design.HasQueue)
        {
            CollectReplies<WriteAnswer>(
                [WriteQueue.NameOf(region)], request, quorum: 1, retryInterval: null, Design.Timeout,
                then: got => Respond(request, got[0], "queued"), otherwise: _ => Respond(request, null, "error"));
        }
        else if (request.Item is null && Design.Fallback.HasFlag(FallbackMode.ServeStale)
            && _lastCached.TryGetValue(request.Key, out var stale))
        {
            Respond(request, stale, "served stale");
        }
        else
        {
            Respond(request, null, "error");
        }
    }

    private void Respond(CustomerRequest request, object? response, string? note = null)
    {
        (request.End, request.Response) = (Now, response);
        _serving.RemoveAt(_serving.FindIndex(other => ReferenceEquals(other, request)));
        if (note is not null)
            shop.Watch?.Note(Node, request, note);
        if (response is null && shop.Service == ShopService.Payments && request is { Item: not null, IsRepeat: false })
        {
            // A customer whose payment fails presses the button once more, whatever the retry policy is.
            var repeat = request with { Start = Now + 1.Seconds, IsRepeat = true };
            shop.Requests.Add(repeat);
            shop.Schedule(repeat);
        }
    }

    /// <summary>Makes one attempt, and continues with the response or with null if it failed.</summary>
    private void Attempt(CustomerRequest request, TimeSpan deadline, Action<object?> then)
    {
        if (_inFlight >= Design.MaxInFlight)
        {
            then(null);
            return;
        }

        void Finish(object? response)
        {
            _inFlight--;
            if (response is ReadAnswer value && Design.HasCache)
                Cache(request.Key, value, Design.CacheTtl);
            else if (response is WriteAnswer)
                _cache.Remove(request.Key);
            then(response);
        }

        void Call(string node, object body, Action<object> onSuccess)
        {
            shop.Watch?.Follow(request, body);
            shop.CrashIfDue(this, body);
            var timeout = TimeSpan.FromTicks(Math.Min(Design.Timeout.Ticks, (deadline - Now).Ticks));
            CollectReplies<object>([node], body, quorum: 1, retryInterval: null, timeout, otherwise: _ => Finish(null), then: got =>
            {
                if (got[0] is Refusal)
                    Finish(null);
                else
                    onSuccess(got[0]);
            });
        }

        void Read(Action<object> next) => Call(shop.Route(region, isRead: true), new ReadRequest(request.Key), next);

        void Add(AddItem write, Action<object> next) => Call(shop.Route(region, isRead: false), write, next);

        void Write(object? _) => Add(new(request.Key, request.Item!, shop.SetLimit), Finish);

        void Charge(object _) => Call(Deployment.Provider, new CardProvider.Charge(request.Key, Design.IdempotencyKey), Write);

        void ChargeIfUnpaid(object ledger)
        {
            if (ledger is ReadAnswer { Value: null })
                Charge(ledger);
            else
                Write(null); // The entry that was read may not be replicated yet, so wait for a write of it.
        }

        // Like the chapter's checkout, this returns early if the insert finds the order already paid.
        void RecordThenCharge()
        {
            var intent = new AddItem(request.Key, AddItem.Pending, shop.SetLimit);
            Add(intent, response =>
            {
                if (AddItem.Contains(intent.Found, AddItem.Paid))
                    Finish(response);
                else
                    Charge(response);
            });
        }

        _inFlight++;
        if (request.Item is null)
            Read(Finish);
        else if (shop.Service != ShopService.Payments)
            Write(null);
        else if (Design.RecordFirst)
            RecordThenCharge();
        else
            Read(ChargeIfUnpaid);
    }

    private void Cache(string key, ReadAnswer value, TimeSpan ttl) => _lastCached[key] = _cache.Set(key, value, ttl);
}
