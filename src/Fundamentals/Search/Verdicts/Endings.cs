namespace Fundamentals.Faults;

/// <summary>How a search's runs ended: what the users were told, and what the nodes show.</summary>
internal sealed class Endings
{
    private const int UsuallyListed = 6;
    private const int MaxListed = 12;
    private const int MaxUsers = 4;
    private const int MaxNodes = 4;
    private const int MaxTextsPerPart = 12;
    private const int MaxTextLength = 60;
    private const string Fails = "gets a timeout or error";
    private const string Varies = "varies";

    private readonly List<(List<Part> Users, List<Part> Nodes)> _runs = [];
    private bool _hasMoreUsers;

    public void Add(Simulation sim)
    {
        var users = sim.Clients.Where(client => client.Result != "").ToList();
        var nodes = sim.Nodes.FindAll(node => node.State is not null);
        _hasMoreUsers |= users.Count > MaxUsers;
        _runs.Add((
            [.. users.Take(MaxUsers).Select(user => new Part(user.Name, Describe(user)))],
            nodes.ConvertAll(Describe)));
    }

    /// <summary>Lists the distinct endings, first those in which the fewest users fail, even if rare.</summary>
    public IEnumerable<string> Describe()
    {
        // A node that always ends in the same state says the least.
        var stateCounts = _runs.SelectMany(run => run.Nodes).DistinctBy(state => state.Key)
            .CountBy(state => state.Name).ToList();
        var nodes = stateCounts.OrderByDescending(node => node.Value).Take(MaxNodes).Select(node => node.Key).ToList();
        var endings = Group(_runs.ConvertAll(run => run.Users.Concat(run.Nodes.Where(IsShown)).ToList()));
        if (endings.Count == 0)
            yield break;

        var isPartial = _hasMoreUsers || stateCounts.Count > MaxNodes;
        yield return isPartial ? "How the runs ended for some of the users and nodes:" : "How the runs ended:";
        var listed = ChooseListed(endings, nodes);
        foreach (var ending in endings.Where(listed.Contains))
            yield return $"  {Runs(ending.Count)}: {string.Join(", ", ending.Parts)}";
        if (endings.Count > listed.Count)
            yield return $"  {Runs(endings.Except(listed).Sum(ending => ending.Count))}: other endings";

        bool IsShown(Part state) => nodes.Contains(state.Name);
    }

    private static List<Ending> Group(List<List<Part>> runs)
    {
        var summaries = runs.SelectMany(parts => parts).DistinctBy(part => part.Key)
            .GroupBy(part => part.Name)
            .SelectMany(own => own.Zip(Summarize([.. own.Select(part => part.Text)])))
            .ToDictionary(pair => pair.First.Key, pair => Shorten(pair.Second));
        return
        [
            .. runs.Where(parts => parts.Count > 0)
                .Select(parts => parts.ConvertAll(part => part with { Text = summaries[part.Key] }))
                .GroupBy(parts => string.Join(", ", parts))
                .Select(alike => new Ending(alike.First(), alike.Count()))
                .OrderBy(ending => ending.Parts.Count(part => part.Text == Fails))
                .ThenByDescending(ending => ending.Count),
        ];
    }

    // A rare state is the likeliest to be a bad one, so the endings that show a node in a new state get a place first.
    private static HashSet<Ending> ChooseListed(List<Ending> endings, List<string> nodes)
    {
        HashSet<(string, string)> shown = [];
        HashSet<Ending> listed = [];
        foreach (var ending in endings)
        {
            var statesBefore = shown.Count;
            shown.UnionWith(ending.Parts.Where(part => nodes.Contains(part.Name)).Select(state => state.Key));
            if (shown.Count > statesBefore && listed.Count < MaxListed)
                listed.Add(ending);
        }

        listed.UnionWith([.. endings.Except(listed).Take(UsuallyListed - listed.Count)]);
        return listed;
    }

    private static string Runs(int count) => count == 1 ? "1 run" : Invariant($"{count:N0} runs");

    // A random key, a counter or a time would make every ending distinct.
    private static List<string> Summarize(List<string> texts)
    {
        if (texts.Count <= MaxTextsPerPart)
            return texts;
        var masked = texts.ConvertAll(RandomIds.Mask);
        return masked.Distinct().Count() <= MaxTextsPerPart
            ? masked
            : texts.ConvertAll(text => text == Fails ? Fails : Varies);
    }

    private static string Shorten(string text) =>
        (text.Length > MaxTextLength ? $"{text[..MaxTextLength]}…" : text).ReplaceLineEndings(" ");

    private static string Describe(Client user) =>
        user.IsServed is false && Responses.DescribesFailedCall(user.Result) ? Fails : user.Result;

    private static Part Describe(Node node) => node.Service is { App.HasLostMemory: true }
        ? new(node.Name, "is down")
        : new(node.Name, DescribeState(node), IsDown: !node.IsRunning);

    private static string DescribeState(Node node)
    {
        try
        {
            return node.State!.DescribeState()?.Value is { Length: > 0 } value ? $"shows “{value}”" : "shows nothing";
        }
        catch (Exception error) when (error is not (OperationCanceledException or ThreadInterruptedException))
        {
            // Describing a run must not change its verdict.
            return "shows nothing";
        }
    }

    private sealed record Part(string Name, string Text, bool IsDown = false)
    {
        /// <summary>Gets what makes it a distinct state, which being down doesn't.</summary>
        public (string, string) Key => (Name, Text);

        public override string ToString() => IsDown ? $"{Name} (down) {Text}" : $"{Name} {Text}";
    }

    private sealed record Ending(List<Part> Parts, int Count);
}
