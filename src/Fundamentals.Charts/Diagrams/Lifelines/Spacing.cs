namespace Fundamentals.Charts.Diagrams;

/// <summary>Starts from a compact picture, and adds room only where text needs it.</summary>
internal static class Spacing
{
    private const int MaxRetries = 3;
    private const double Growth = 16;

    public static Layout Choose(Scene scene, List<Callout> callouts, TimeAxis axis)
    {
        var extra = new double[scene.Lines.Count];
        var best = new Layout(scene, callouts, new Rows(scene, axis, extra));
        var (latest, crowded) = (best, new List<object>());
        for (var retry = 0; retry < MaxRetries && latest.Misfits.Count > 0 && scene.Lines.Count > 1; retry++)
        {
            if (!axis.IsToScale && retry != 1 && Widen(scene, latest, crowded) is { } wider)
            {
                axis = wider;
            }
            else
            {
                foreach (var row in latest.Misfits.Select(misfit => RowBelow(misfit.Subject, scene)).Distinct())
                    extra[row] += Growth;
            }

            var rows = new Rows(scene, axis, extra);
            if (SizeOf(rows) >= CostOf(best))
                break;
            latest = new Layout(scene, callouts, rows);
            best = CostOf(latest) < CostOf(best) ? latest : best;
        }

        return best;
    }

    private static TimeAxis? Widen(Scene scene, Layout layout, List<object> crowded)
    {
        var more = layout.Misfits.Select(misfit => misfit.Subject)
            .Where(subject => subject is Holding || (subject is Hop && layout.LabelOf(subject) is not { Leader: null }))
            .Where(subject => !crowded.Contains(subject)).ToList();
        crowded.AddRange(more);
        return more.Count > 0 && TimeAxis.ByEvents(scene, crowded) is { Fits: true } axis ? axis : null;
    }

    // A picture that is wider than the page is shrunk, so width has a price too.
    private static double SizeOf(Rows rows) => rows.Bottom + (rows.Axis.Right / 3);

    private static double CostOf(Layout layout) => SizeOf(layout.Rows) + layout.Misfits.Sum(misfit => misfit.Weight);

    // The line below the gap in which the subject's text would go.
    private static int RowBelow(object subject, Scene scene)
    {
        var row = scene.Lines.IndexOf(subject switch
        {
            Hop hop => hop.Message.To,
            Remark remark => remark.Line,
            Holding held => held.Node,
            LifelinePeriod period => period.Line,
            _ => ((FaultSpan)subject).Fault.Nodes[0],
        });
        var isFromAbove = subject is Hop { Message.From: var from } && scene.Lines.IndexOf(from) < row;
        return Math.Clamp(isFromAbove ? row : row + 1, 1, scene.Lines.Count - 1);
    }
}
