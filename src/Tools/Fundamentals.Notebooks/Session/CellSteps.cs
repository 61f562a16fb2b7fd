using System.Diagnostics;
using Fundamentals.Notebooks.Display;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// What a session does with a cell, wherever it runs: each part is compiled once the part before it has run, and the value of
/// the last one is shown. The learner's own code comes out as steps, since who runs them has threads, or has none.
/// </summary>
/// <param name="chain">The cells so far.</param>
/// <param name="fullPath">Finds the full path of a file by its name and the file it is named in.</param>
internal sealed class CellSteps(ScriptChain chain, Func<string, string?, string> fullPath)
{
    /// <summary>The names that all cells know.</summary>
    public const string Preamble = """
        using System;
        using System.Collections;
        using System.Collections.Generic;
        using System.IO;
        using System.Linq;
        using System.Net.Http;
        using System.Text;
        using System.Threading;
        using System.Threading.Tasks;
        using Fundamentals.Controls;
        using Fundamentals.Notebooks.Display;
        using static Fundamentals.Controls.ControlPanel;
        using static Fundamentals.Notebooks.Display.CellDisplay;
        """;

    /// <summary>Gives the steps of a cell. Each must have run, and its value be set, before the next one is asked for.</summary>
    /// <param name="code">The cell's text.</param>
    /// <param name="cell">The cell's name in errors.</param>
    /// <param name="sink">Takes what the cell puts out.</param>
    /// <param name="provide">Gets what a part asks for beyond the libraries at hand.</param>
    /// <param name="compiled">Told of each part before it runs.</param>
    /// <param name="cancellationToken">Gives up compiling.</param>
    /// <exception cref="CellDirectiveException">A directive is wrong.</exception>
    /// <exception cref="CellCompilationException">A part does not compile.</exception>
    public IEnumerable<CellStep> Of(
        string code, string cell, OutputSink sink, Func<CellPart, CellPart> provide, Action<CellPart> compiled, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        var timed = false;
        foreach (var part in CellPart.Split(code, cell, fullPath))
        {
            if (part.Remark is not null)
            {
                sink.Emit(new StreamOutput(StreamName.Stderr, part.Remark + "\n"));
                continue;
            }

            if (part.Directive is not null)
            {
                timed |= Follow(part.Directive, sink);
                continue;
            }

            CellStep? last = null;
            var isShown = false;
            var provided = provide(part) with { DisplaysDiscarded = part.Path == cell };
            foreach (var next in chain.Compile(provided, cancellationToken))
            {
                compiled(next.Part);
                if (next.Warnings.Count > 0)
                    sink.Emit(new StreamOutput(StreamName.Stderr, CellErrors.Warnings(next.Warnings)));
                yield return last = new CellStep(next.RunAsync);
                isShown = part.Path == cell && next.IsShown(last.Value);
            }

            if (!isShown)
                continue;
            var result = new CellStep(() =>
            {
                AttachedOutputs.Display(last!.Value);
                return Task.FromResult<object?>(ValueFormatter.Format(last.Value));
            });
            yield return result;
            sink.Emit(new ResultOutput((MimeBundle)result.Value!));
        }

        if (timed)
            sink.Emit(new StreamOutput(StreamName.Stdout, $"Took {Stopwatch.GetElapsedTime(started).TotalMilliseconds:N1} ms.\n"));
    }

    // Gives whether the cell is to say how long it took.
    private bool Follow(string directive, OutputSink sink)
    {
        if (directive == "#!clear")
            sink.Emit(new ClearOutput(Wait: false));
        else if (directive == "#!help")
            sink.Emit(new StreamOutput(StreamName.Stdout, string.Concat(CellPart.Known.Select(known => $"{known.Key,-10} {known.Value}\n"))));
        else if (directive == "#!who")
            sink.Emit(new StreamOutput(StreamName.Stdout, string.Join(", ", chain.Variables().Select(variable => variable.Name)) + "\n"));
        else if (directive == "#!whos")
            sink.Emit(new DisplayOutput(ValueFormatter.Format(chain.Variables())));
        return directive == "#!time";
    }
}

/// <summary>A piece of the learner's code that is ready to run.</summary>
/// <param name="runAsync">Runs it.</param>
internal sealed class CellStep(Func<Task<object?>> runAsync)
{
    /// <summary>Gets what runs it; call it once.</summary>
    public Func<Task<object?>> RunAsync => runAsync;

    /// <summary>Gets or sets what it gave.</summary>
    public object? Value { get; set; }
}
