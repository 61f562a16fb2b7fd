using Fundamentals.Crdts;
using Fundamentals.Simulator;

namespace Fundamentals.Tests.Crdts;

public sealed class OptimizedORSetTests
{
    private static readonly string[] Replicas = ["paris", "oslo", "tokyo"];
    private static readonly OptimizedORSet<string> WithBook = new OptimizedORSet<string>().Add("book", "paris");

    [Fact]
    public void Merge_RemoveAndStaleState_KeepsTheItemRemoved() =>
        Assert.Equal("{} [paris:1]", WithBook.Remove("book").Merge(WithBook).ToString());

    [Fact]
    public void Merge_ConcurrentAddAndRemove_LetsTheAddWin() => Assert.Equal(
        "{book (tokyo:1)} [paris:1 tokyo:1]",
        WithBook.Remove("book").Merge(WithBook.Add("book", "tokyo")).ToString());

    [Fact]
    public void Equals_DifferentEntriesOrVersionVector_IsFalse()
    {
        Assert.NotEqual(WithBook, WithBook.Remove("book"));
        Assert.NotEqual(new OptimizedORSet<string>(), WithBook.Remove("book"));
        Assert.Single(new HashSet<OptimizedORSet<string>> { WithBook, WithBook.Remove("pen") });
    }

    [Fact]
    public void Add_BlankReplica_NamesTheParameter() =>
        Assert.Equal("replica", Assert.Throws<ArgumentException>(() => WithBook.Add("pen", " ")).ParamName);

    [Fact]
    public void Merge_ReachableStates_IsCommutativeAssociativeAndIdempotent() => ForEachSeed(random =>
    {
        var states = Play(random).ConvertAll(state => state.Set);
        var (a, b, c) = (random.Pick(states), random.Pick(states), random.Pick(states));

        Assert.Equal(a.Merge(b), b.Merge(a));
        Assert.Equal(a.Merge(b).Merge(c), a.Merge(b.Merge(c)));
        Assert.Equal(a, a.Merge(a));
    });

    [Fact]
    public void Items_ReachableStates_MatchAnORSetWithTombstones() => ForEachSeed(random =>
    {
        foreach (var (set, adds, tombstones) in Play(random))
        {
            Assert.Equal(adds.Except(tombstones).Select(add => add.Item).Distinct().Order(), set.Items.Order());
            Assert.Distinct(set.Entries.Select(entry => (entry.Value, entry.Dot.Node)));
        }
    });

    private static void ForEachSeed(Action<RandomStream> check)
    {
        for (var seed = 0; seed < Sweep.Of(3000); seed++)
            check(new RandomStream((ulong)seed, "set"));
    }

    /// <summary>Returns every state of a random run, in which a merge can deliver any earlier state.</summary>
    private static List<State> Play(RandomStream random)
    {
        List<State> states = [new(new(), [], [])];
        var current = Replicas.ToDictionary(replica => replica, _ => states[0]);
        for (var step = 0; step < 30; step++)
        {
            var (replica, item, other) = (random.Pick(Replicas), random.Next(3), random.Pick(states));
            var (set, adds, tombstones) = current[replica];
            current[replica] = random.Next(4) switch
            {
                0 => new(set.Add(item, replica), [.. adds, (item, step)], tombstones),
                1 => new(set.Remove(item), adds, [.. tombstones, .. adds.Where(add => add.Item == item)]),
                _ => new(set.Merge(other.Set), [.. adds, .. other.Adds], [.. tombstones, .. other.Tombstones]),
            };
            states.Add(current[replica]);
        }

        return states;
    }

    private sealed record State(
        OptimizedORSet<int> Set, HashSet<(int Item, int Tag)> Adds, HashSet<(int Item, int Tag)> Tombstones);
}
