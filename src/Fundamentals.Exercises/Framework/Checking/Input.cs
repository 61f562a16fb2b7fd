using System.Collections;
using System.Runtime.CompilerServices;

namespace Fundamentals.Exercises.Checking;

/// <summary>
/// What an answer gets for one case. It is counted how often the answer looks, and when that is more than any sensible one
/// does it is stopped: at once, on every machine at the same look, and also where there is no other thread to watch it.
/// </summary>
/// <param name="maxLooks">How often it may look.</param>
internal sealed class Input(int maxLooks)
{
    private readonly List<(string Name, Func<bool> IsSame)> _lent = [];
    private int _looks;

    /// <summary>Gets the name of something lent that the answer has changed, or null.</summary>
    public string? Changed => _lent.Find(lent => !lent.IsSame()).Name;

    /// <summary>Stops the answer at its next look.</summary>
    public void Stop() => Volatile.Write(ref _looks, maxLooks);

    /// <summary>Counts one look.</summary>
    /// <exception cref="StoppedException">The answer is stopped.</exception>
    /// <exception cref="InsufficientExecutionStackException">The stack is nearly full. If it overflowed, the process would end.</exception>
    public void Look()
    {
        RuntimeHelpers.EnsureSufficientExecutionStack();
        if (Interlocked.Increment(ref _looks) <= maxLooks)
            return;
        Stop(); // whoever catches the exception and goes on meets it again
        throw new StoppedException(StopReason.Looks);
    }

    /// <summary>A list whose reading is counted.</summary>
    public IReadOnlyList<T> Count<T>(IReadOnlyList<T> list) => new CountedList<T>(list, this);

    /// <summary>A function whose calls are counted.</summary>
    public Func<T, TResult> Count<T, TResult>(Func<T, TResult> function) => argument =>
    {
        Look();
        return function(argument);
    };

    /// <inheritdoc cref="Count{T, TResult}(Func{T, TResult})"/>
    public Func<T1, T2, TResult> Count<T1, T2, TResult>(Func<T1, T2, TResult> function) => (first, second) =>
    {
        Look();
        return function(first, second);
    };

    /// <summary>A copy of a list that the answer is to leave as it is. It can change it, by mistake, and is then told so.</summary>
    /// <param name="name">What the learner knows it by.</param>
    /// <param name="list">The list.</param>
    public IReadOnlyList<T> Lend<T>(string name, IReadOnlyList<T> list)
    {
        T[] copy = [.. list];
        _lent.Add((name, () => copy.SequenceEqual(list)));
        return copy;
    }

    /// <inheritdoc cref="Lend{T}(string, IReadOnlyList{T})"/>
    public IReadOnlyDictionary<string, T> Lend<T>(string name, IReadOnlyDictionary<string, T> list)
    {
        var copy = new Dictionary<string, T>(list);
        _lent.Add((name, () => copy.Count == list.Count && !copy.Except(list).Any()));
        return copy;
    }

    private sealed class CountedList<T>(IReadOnlyList<T> list, Input input) : IReadOnlyList<T>
    {
        public int Count
        {
            get
            {
                input.Look();
                return list.Count;
            }
        }

        public T this[int index]
        {
            get
            {
                input.Look();
                return list[index];
            }
        }

        public IEnumerator<T> GetEnumerator()
        {
            foreach (var item in list)
            {
                input.Look();
                yield return item;
            }
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
