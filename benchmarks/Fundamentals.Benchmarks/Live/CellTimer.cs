namespace Fundamentals.Benchmarks.Live;

/// <summary>Runs an engine's next cell, and returns its CPU time and what it showed. Throws if it fails.</summary>
internal delegate Task<(double CpuSeconds, string Output)> CellTimer(string code);
