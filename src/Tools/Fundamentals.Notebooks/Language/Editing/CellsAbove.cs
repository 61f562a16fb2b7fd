using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Compiles the cells above the one being edited, and caches them up to the first that has changed.</summary>
internal sealed class CellsAbove(SessionReferences references, CSharpCompilationOptions options)
{
    private readonly List<(string Code, Submission Last)> _cells = [];
    private readonly Submission _preamble = Submission.Start(references, options);

    /// <summary>Compiles the first cell that isn't cached.</summary>
    /// <returns>Whether all of them are cached now.</returns>
    public bool CompileNext(IReadOnlyList<string> cells)
    {
        var cached = cells.Zip(_cells).TakeWhile(pair => pair.First == pair.Second.Code).Count();
        if (cached == cells.Count)
            return true;
        _cells.RemoveRange(cached, _cells.Count - cached);
        _cells.Add((cells[cached], Add(After(cached), cells[cached])));
        return _cells.Count == cells.Count;
    }

    /// <summary>Compiles the method bodies of one more of the first <paramref name="count"/> cached cells.</summary>
    /// <returns>Whether there was nothing left to do.</returns>
    public bool CompileNextBodies(int count)
    {
        var next = _cells.Take(count).Select(cell => cell.Last).FirstOrDefault(last => !last.HasCompiledEarlierBodies);
        next?.CompileEarlierBodies();
        return next is null;
    }

    /// <summary>Compiles all of them, and returns the submission that the next cell builds on.</summary>
    public Submission Compile(IReadOnlyList<string> cells)
    {
        for (var isDone = false; !isDone;)
            isDone = CompileNext(cells);
        return After(cells.Count);
    }

    /// <summary>Counts how many of the first <paramref name="count"/> cached cells come before a tree.</summary>
    public int CountBefore(SyntaxTree tree, int count) => _cells.Take(count).Count(cell => cell.Last.Find(tree) is null);

    private Submission After(int count) => count == 0 ? _preamble : _cells[count - 1].Last;

    private Submission Add(Submission last, string code)
    {
        try
        {
            foreach (var part in CellEditor.Split(code, references))
                last = last.Add(part)[^1];
        }
        catch (Exception failure) when (failure is CellDirectiveException or CellCompilationException)
        {
            // That cell's own editor reports it.
        }

        last.ResolveImports();
        return last;
    }
}
