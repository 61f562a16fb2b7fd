namespace Fundamentals.Networking;

/// <summary>A matrix of measured round-trip times between regions.</summary>
public sealed class RoundTrips
{
    private readonly string[] _regions;
    private readonly double[][] _milliseconds;

    /// <summary>Creates a matrix from your own measurements.</summary>
    /// <param name="source">A description of where the measurements come from.</param>
    /// <param name="regions">The regions' names. There must be at least one, and no duplicates.</param>
    /// <param name="milliseconds">
    /// The round-trip times in milliseconds, with one row and one column per region. The diagonal holds the time within
    /// a region. None may be negative.
    /// </param>
    public RoundTrips(string source, IEnumerable<string> regions, IEnumerable<double[]> milliseconds)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(source);
        ArgumentNullException.ThrowIfNull(regions);
        ArgumentNullException.ThrowIfNull(milliseconds);
        Source = source;
        _regions = [.. regions];
        _milliseconds = [.. milliseconds.Select(row => row.ToArray())];
        if (_regions.Length == 0 || _regions.Distinct(StringComparer.Ordinal).Count() != _regions.Length)
            throw new ArgumentException("There must be a region at least, and each named once.", nameof(regions));
        if (_milliseconds.Length != _regions.Length || Array.Exists(_milliseconds, row => row.Length != _regions.Length))
            throw new ArgumentException($"{_regions.Length} regions need as many rows, each with as many round trips.", nameof(milliseconds));
        if (Array.Exists(_milliseconds, row => Array.Exists(row, value => !(value >= 0))))
            throw new ArgumentException("A round trip must be 0 or more.", nameof(milliseconds));
    }

    /// <summary>
    /// Gets the mean round-trip times between ten IBM Cloud regions from 3 February to 3 March 2024, in whole
    /// milliseconds. The time within a region is the mean between its three zones.
    /// </summary>
    /// <remarks>
    /// The source is the "Network latency" page of the IBM Cloud VPC documentation (github.com/ibm-cloud-docs/vpc,
    /// _include-segments/network-latency.md at commit 009bede4, tables 1 to 11). The page says only "average latency".
    /// We treat the figures as round trips, because as one-way times they would be slower than any other published
    /// network's. For example, light in fiber needs 10 ms for the 1,900 km from Dallas to Toronto, and the table says
    /// 34 ms.
    /// </remarks>
    public static RoundTrips IbmCloud2024 { get; } = new(
        "IBM Cloud VPC documentation, network latency, 3 Feb to 3 Mar 2024",
        ["Dallas", "Toronto", "Washington DC", "Frankfurt", "London", "Madrid", "Osaka", "Sydney", "Tokyo", "Sao Paulo"],
        [
            [1.96, 34, 32, 123, 113, 118, 149, 185, 142, 144],
            [34, 1.83, 19, 92, 82, 107, 170, 215, 162, 130],
            [32, 19, 0.85, 98, 75, 87, 174, 215, 167, 119],
            [123, 92, 98, 0.83, 12, 29, 242, 260, 237, 196],
            [113, 82, 75, 12, 2.08, 26, 253, 272, 247, 186],
            [118, 107, 87, 29, 26, 0.70, 268, 281, 260, 205],
            [149, 170, 174, 245, 255, 268, 1.68, 124, 9, 293],
            [185, 215, 214, 260, 271, 285, 124, 1.75, 117, 329],
            [141, 164, 167, 237, 246, 259, 9, 117, 1.75, 286],
            [145, 128, 120, 196, 185, 206, 292, 326, 285, 2.31],
        ]);

    /// <summary>Gets a description of where the measurements come from.</summary>
    public string Source { get; }

    /// <summary>Gets the regions' names.</summary>
    public IReadOnlyList<string> Regions => _regions;

    /// <summary>Returns the round-trip time between two regions.</summary>
    /// <param name="from">The caller's region.</param>
    /// <param name="to">The server's region, which may be the same.</param>
    /// <exception cref="ArgumentException">There is no such region.</exception>
    public TimeSpan Between(string from, string to) => TimeSpan.FromMilliseconds(_milliseconds[IndexOf(from)][IndexOf(to)]);

    /// <summary>Returns a one-way latency whose median is half the round-trip time.</summary>
    /// <param name="from">The sender's region.</param>
    /// <param name="to">The receiver's region.</param>
    /// <param name="jitter">
    /// The sigma of <see cref="Latency.LogNormal"/>. Must not be negative. Default: 0, for a constant latency.
    /// </param>
    /// <exception cref="ArgumentException">There is no such region.</exception>
    public Latency OneWay(string from, string to, double jitter = 0) =>
        jitter == 0 ? Latency.Constant(Between(from, to) / 2) : Latency.LogNormal(Between(from, to) / 2, jitter);

    /// <summary>Places nodes and clients in regions, by setting the latency of every link between them.</summary>
    /// <param name="network">The simulation's network.</param>
    /// <param name="places">Each node or client with its region.</param>
    /// <param name="jitter">How much the latency varies, as for <see cref="OneWay"/>.</param>
    /// <exception cref="ArgumentException">There is no such node, client or region.</exception>
    public void Place(Network network, IEnumerable<(string Name, string Region)> places, double jitter = 0)
    {
        ArgumentNullException.ThrowIfNull(network);
        IReadOnlyList<(string Name, string Region)> placed = [.. places];
        foreach (var from in placed)
        {
            foreach (var to in placed.Where(to => to.Name != from.Name))
            {
                var link = network.Link(from.Name, to.Name);
                link.Options = link.Options with { Latency = OneWay(from.Region, to.Region, jitter) };
            }
        }
    }

    private int IndexOf(string region)
    {
        var index = Array.IndexOf(_regions, region);
        return index >= 0
            ? index
            : throw new ArgumentException($"There is no region '{region}'. Known: {string.Join(", ", _regions)}.", nameof(region));
    }
}
