using System.ComponentModel;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Session;

/// <summary>Tells a library which lines of cell code run on one thread. Only rewritten cells call this.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LineProbe
{
#pragma warning disable CA2211, MA0069 // A property would cost a cell's loops a call.
    /// <summary>Whether any thread is observed, which is quicker to find out than whether this one is.</summary>
    public static volatile bool IsOn;
#pragma warning restore CA2211, MA0069

    private static int ObservedThreads;

    /// <summary>Reports that a statement begins.</summary>
    /// <param name="site">The probe's number.</param>
    public static void Line(int site)
    {
        if (IsOn)
            Observer.Notify(site, value: null);
    }

    /// <summary>Reports that a loop's condition begins. It returns true, so that it fits into that expression.</summary>
    /// <param name="site">The probe's number.</param>
    public static bool Turn(int site)
    {
        Line(site);
        return true;
    }

    /// <summary>Reports the result of an <c>if</c>.</summary>
    /// <param name="site">The probe's number.</param>
    /// <param name="isTaken">Whether its condition was true.</param>
    public static void Branch(int site, bool isTaken)
    {
        if (IsOn)
            Observer.Notify(site, isTaken);
    }

    /// <summary>Reports what a statement has assigned to a variable, unless that is a span or the like.</summary>
    /// <param name="site">The probe's number.</param>
    /// <param name="value">The variable's new value.</param>
    public static void Value<T>(int site, T value)
        where T : allows ref struct
    {
        if (IsOn && !typeof(T).IsByRefLike)
            Observer.Notify(site, RuntimeHelpers.Box(ref Unsafe.As<T, byte>(ref value), typeof(T).TypeHandle));
    }

    /// <summary>Reports a <c>dynamic</c> variable, which has no type to infer while it's null.</summary>
    /// <inheritdoc cref="Value{T}"/>
    public static void Value(int site, object? value) => Value<object?>(site, value);

    /// <summary>Returns the number of a new probe.</summary>
    internal static int Register(CellSource source, TextSpan statement, string? variable)
    {
        lock (Site.All)
        {
            Site.All.Add(new Site(source, statement, variable));
            return Site.All.Count - 1;
        }
    }

    /// <summary>Observes the current thread until the result is disposed of, on that thread.</summary>
    internal static IDisposable Observe(Action<CellLine, string?, object?> onLine) => new Observer(onLine);

    private static void CountThreads(int change)
    {
        lock (Site.All)
        {
            ObservedThreads += change;
            IsOn = ObservedThreads > 0;
        }
    }

    private sealed class Site(CellSource source, TextSpan statement, string? variable)
    {
        public static readonly List<Site> All = [];

        private CellLine? _line;

        public CellLine Quoted => _line ??= source.StatementAt(statement);

        public string? Variable => variable;
    }

    private sealed class Observer : IDisposable
    {
        [ThreadStatic]
        private static Observer? Current;

        private readonly Action<CellLine, string?, object?> _onLine;
        private readonly Observer? _outer = Current;

        public Observer(Action<CellLine, string?, object?> onLine)
        {
            _onLine = onLine;
            Current = this;
            CountThreads(+1);
        }

        public static void Notify(int number, object? value)
        {
            if (Current is not { } observer)
                return;
            Site site;
            CellLine line;
            lock (Site.All)
            {
                site = Site.All[number];
                line = site.Quoted;
            }

            observer._onLine(line, site.Variable, value);
        }

        public void Dispose()
        {
            if (Current != this)
                return;
            Current = _outer;
            CountThreads(-1);
        }
    }
}
