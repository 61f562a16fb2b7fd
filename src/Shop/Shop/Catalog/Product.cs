namespace Shop;

public sealed class Product
{
    public int Id { get; set; }

    public required string Title { get; set; }

    public int PriceCents { get; set; }

    public int Stock { get; set; }

    public static Product[] Samples =>
    [
        new() { Id = 1, Title = "Dune", PriceCents = 2000, Stock = 100 },
        new() { Id = 2, Title = "Emma", PriceCents = 1200, Stock = 100 },
        new() { Id = 3, Title = "Kindred", PriceCents = 1500, Stock = 100 },
    ];
}

public sealed record ProductDetails(int Id, string Title, int PriceCents);
