using System.Globalization;

namespace Fundamentals.Playground.Clusters;

/// <summary>The number of replicas, and how many must respond to a read and to a write.</summary>
internal sealed record QuorumSizes(int N, int R, int W);

/// <summary>Everything that decides a run, apart from the player's actions.</summary>
internal sealed record Setup(Preset Preset, int Seed, QuorumSizes? Quorum)
{
    public const int MaxSeed = 999_999;

    public static Setup Of(Preset preset) => new(preset, Seed: 1, preset.Quorum);

    /// <summary>Parses <c>PRESET.SEED</c>, or <c>PRESET.SEED.N.R.W</c> for a quorum store.</summary>
    /// <exception cref="PlaygroundException">The text is malformed or a value is out of range.</exception>
    public static Setup Parse(string text)
    {
        var parts = text.Split('.');
        var preset = Preset.Named(parts[0]);
        if (parts.Length != (preset.Quorum is null ? 2 : 5))
            throw new PlaygroundException($"These settings don't fit the preset {preset.Title}.");
        var seed = ParseNumber(parts[1], "The seed", 0, MaxSeed);
        if (preset.Quorum is null)
            return new Setup(preset, seed, Quorum: null);
        var n = ParseNumber(parts[2], "N", 1, Cluster.Cities.Count);
        var quorum = new QuorumSizes(n, ParseNumber(parts[3], "R", 1, n), ParseNumber(parts[4], "W", 1, n));
        return new Setup(preset, seed, quorum);
    }

    /// <exception cref="PlaygroundException">The text isn't a whole number in the range.</exception>
    public static int ParseNumber(string text, string name, int min, int max) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number >= min && number <= max
            ? number
            : throw new PlaygroundException($"{name} must be a whole number from {min} to {max}.");

    public override string ToString() =>
        Quorum is var (n, r, w) ? $"{Preset.Id}.{Seed}.{n}.{r}.{w}" : $"{Preset.Id}.{Seed}";
}
