using Fundamentals.Exercises.Repairs;
using Fundamentals.Integrations;
using Fundamentals.Simulator;

namespace Fundamentals.Exercises.Fallacies;

/// <summary>A page that fetches whole books one by one, from an address that it looks up only once.</summary>
internal static class CartPage
{
    public static Exercise<Func<Action<Service>>> Repair() => new RepairIt<Action<Service>>(
        "1.6",
        "Repair the cart page",
        "How many round trips does a page make in a row, and which fields does it use? How does it find out that "
            + "its server is gone, and how long does that take?",
        "Fetch the whole cart in one round trip, with only the fields that the page shows. A lookup costs a round "
            + "trip too, so keep the address until a call fails. A call to a silent server fails only by timing out.",
        "Request ids={string.Join(',', cart)}&fields=name,cents, and lower the timeout to 300 ms. Around that call, "
            + "add catch (Exception error) when (error.IsFailedCall()), which sets address to null and rethrows.")
    {
        Original = Original,
        Measure = Measure,
        Promise = "every page is right, and stays within its budgets for time, data and failures",
        WhenSolved = "Your page is quick and small across an ocean, and it follows the catalog to its new server.",
    };

    private static void Original(Service app)
    {
        var http = app.Http(timeout: 5.Seconds);
        string? address = null;
        app.Map(async (int[] cart) =>
        {
            address ??= await http.GetStringAsync("http://registry/catalog");
            var items = new List<CartItem>();
            foreach (var id in cart)
                items.AddRange((await http.GetFromJsonAsync<CartItem[]>($"http://{address}/books?ids={id}"))!);
            return string.Join(", ", items.Select(item => $"{item.Name}: {item.Cents}"));
        });
    }

    private static Measurement Measure(Action<Service> design, Action<Simulation> watch) =>
        CartVerdict.Of([.. CatalogMove.All.Select(move => CartRun.Play(design, move, watch))], watch);

    private sealed record CartItem(int Id, string Name, int Cents);
}
