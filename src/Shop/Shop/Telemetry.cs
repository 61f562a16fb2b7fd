using System.Diagnostics;

namespace Shop;

public static class Telemetry
{
    public static readonly ActivitySource Source = new("Shop");
}
