using System.Collections.Concurrent;
using Fundamentals.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Markup;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Controls;

/// <summary>The functions that a session's cells have passed to <c>Interact</c>, by the IDs of their displays.</summary>
/// <param name="limit">How much output one call may have.</param>
/// <param name="takesClicks">Whether the front end can play an attack, which then needs no still picture.</param>
internal sealed class Interactions(OutputSize limit, bool takesClicks)
{
    /// <summary>A key among a move's positions, which no control can have, that leaves the result unrendered.</summary>
    public const string OutcomeOnly = "";

    private readonly ConcurrentDictionary<string, Interaction> _all = new(StringComparer.Ordinal);
    private int _count;

    /// <summary>Shows a function's first result in the running cell. Returns false outside of one.</summary>
    public static bool Show(Func<ControlPanel, object?> show)
    {
        if (OutputSink.Current is not { Interactions: { } session } sink)
            return false;
        var id = $"controls-{Interlocked.Increment(ref session._count)}";
        session._all[id] = new Interaction(show);
        session.Run(id, new Dictionary<string, string>(StringComparer.Ordinal), bundle => sink.Emit(new DisplayOutput(bundle, id)));
        return true;
    }

    /// <summary>Calls a function. Its errors become part of the result, so the controls stay usable.</summary>
    /// <param name="id">The ID of its display.</param>
    /// <param name="positions">The label that each control is at, by name. Others are at their start.</param>
    /// <param name="done">Receives the result, even if the call is interrupted.</param>
    /// <exception cref="KeyNotFoundException">The session has no such display.</exception>
    public void Run(string id, IReadOnlyDictionary<string, string> positions, Action<MimeBundle> done)
    {
        var (interaction, panel, outer) = (_all[id], new ControlPanel(positions), OutputSink.Current);
        var outputs = new OutputCollector(1);
        var sink = new OutputSink(output => outputs.Add(0, output), readLine: null, limit)
        {
            Interruption = outer?.Interruption,
            Status = outer?.Status,
        };
        var hasFailed = true;
        (object, string)? still = null;
        OutputSink.Current = sink;
        try
        {
            var isShown = !positions.ContainsKey(OutcomeOnly);
            if (panel.Call(interaction.Show, isShown) is { } result && isShown)
                sink.Emit(new ResultOutput(ValueFormatter.Format(result)));
            var isFirstResult = interaction.Inputs is null;
            if (!takesClicks && isFirstResult)
                still = panel.DrawStill?.Invoke();
            hasFailed = false;
        }
        catch (Exception failure) when (outer?.Interruption?.IsRequested != true)
        {
            sink.Emit(CellErrors.From(failure, cell: ""));
        }
        finally
        {
            sink.End();
            OutputSink.Current = outer;
            if (hasFailed)
                interaction.AddUnreached(panel, positions);
            interaction.Inputs = panel.Inputs;
            done(ControlBundle.Of(panel, hasFailed, [.. outputs.OutputsOf(0).Select(BundleOf)], still));
        }
    }

    private static MimeBundle BundleOf(CellOutput output) => output switch
    {
        DisplayOutput display => display.Data,
        ResultOutput result => result.Data,
        ErrorOutput error => MimeBundle.From(
        [
            new(MimeBundle.Html, new OutputHtml(static html => html).Render(error)),
            new(MimeBundle.PlainText, $"{error.Name}: {error.Message}"),
        ]),
        StreamOutput stream => MimeBundle.FromText(stream.Text.TrimEnd('\n')),
        ClearOutput => throw new ArgumentException("A ClearOutput shows nothing.", nameof(output)),
    };

    private sealed class Interaction(Func<ControlPanel, object?> show)
    {
        public Func<ControlPanel, object?> Show => show;

        public List<ControlInput>? Inputs { get; set; }

        // The function may have failed before it declared them all.
        public void AddUnreached(ControlPanel panel, IReadOnlyDictionary<string, string> positions)
        {
            foreach (var input in (Inputs ?? []).Where(old => !panel.Inputs.Exists(input => input.Name == old.Name)))
                panel.Inputs.Add(input.MoveTo(positions.GetValueOrDefault(input.Name)));
        }
    }
}
