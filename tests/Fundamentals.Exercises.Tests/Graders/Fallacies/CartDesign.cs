using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Tests.Fallacies;

/// <summary>A cart page whose decisions can be changed one at a time. By default it's the last hint's.</summary>
internal sealed record CartDesign
{
    public TimeSpan Timeout { get; init; } = 300.Milliseconds;

    public string Fields { get; init; } = "&fields=name,cents";

    public int BatchSize { get; init; } = 100;

    public bool IsSequential { get; init; }

    public int Attempts { get; init; } = 1;

    public Func<Exception, bool> EvictsOn { get; init; } = _ => true;

    public TimeSpan Ttl { get; init; } = 1.Hours;

    public bool CachesOnlyTheFirstAddress { get; init; }

    public TimeSpan? RefreshPeriod { get; init; }

    public bool CachesPrices { get; init; }

    public string? Fallback { get; init; }

    public Func<IEnumerable<string>, object> Render { get; init; } = entries => string.Join(", ", entries);

    public void Start(Service app)
    {
        var server = new Server(this, app);
        app.Map((int[] cart) => server.ShowCart(cart));
        if (RefreshPeriod is { } period)
            app.Every(period, server.LookUp);
    }

    private sealed record Item(string Name, int Cents);

    private sealed class Server(CartDesign design, Service app)
    {
        private readonly Dictionary<string, int> _firstPrices = [];
        private string? _address;
        private DateTimeOffset _expiresAt;

        public async Task LookUp()
        {
            using var http = app.Http(design.Timeout);
            var ttl = design.CachesOnlyTheFirstAddress && _address is not null ? TimeSpan.Zero : design.Ttl;
            _address = await http.GetStringAsync("http://registry/catalog");
            _expiresAt = app.Now + ttl;
        }

        public async Task<object> ShowCart(int[] cart)
        {
            for (var attempt = 1; ; attempt++)
            {
                try
                {
                    var items = await LoadCart(cart);
                    return design.Render(items.Select(Describe));
                }
                catch (Exception error) when (error.IsFailedCall())
                {
                    if (design.EvictsOn(error))
                        _expiresAt = app.Now;
                    if (design.Fallback is { } fallback)
                        return fallback;
                    if (attempt == design.Attempts)
                        throw;
                }
            }
        }

        private async Task<IEnumerable<Item>> LoadCart(int[] cart)
        {
            if (app.Now >= _expiresAt)
                await LookUp();
            List<Task<Item[]>> calls = [];
            foreach (var ids in cart.Chunk(design.BatchSize))
            {
                calls.Add(LoadBatch(ids));
                if (design.IsSequential)
                    await calls[^1];
            }

            return (await Task.WhenAll(calls)).SelectMany(batch => batch);
        }

        private async Task<Item[]> LoadBatch(int[] ids)
        {
            using var http = app.Http(design.Timeout);
            var url = $"http://{_address}/books?ids={string.Join(',', ids)}{design.Fields}";
            return (await http.GetFromJsonAsync<Item[]>(url))!;
        }

        private string Describe(Item item)
        {
            _firstPrices.TryAdd(item.Name, item.Cents);
            return $"{item.Name}: {(design.CachesPrices ? _firstPrices[item.Name] : item.Cents)}";
        }
    }
}
