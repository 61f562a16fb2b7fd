namespace Fundamentals.Browser;

/// <summary>A request to run a cell. The book's contract.ts describes its fields under <c>RunMessage</c>.</summary>
internal sealed record RunRequest(int Run, string Name, string Code, int Keep, string[] Usings, int[] Watch);
