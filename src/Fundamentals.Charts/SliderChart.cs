using System.Text.Json.Nodes;

namespace Fundamentals.Charts;

/// <summary>
/// Combines several charts into one with a slider. All steps are stored in the figure, so the slider works on a static
/// page. The steps share axis ranges and size, but keep their own titles and alt text.
/// </summary>
public static class SliderChart
{
    // With more steps than this, the combined alt text lists only their titles.
    private const int FewSteps = 8;

    private static readonly string[] Sides = ["l", "r", "t", "b"];

    /// <summary>Draws charts with a slider, showing the selected chart's title.</summary>
    /// <param name="label">The slider's label, such as <c>virtual nodes per node</c>.</param>
    /// <param name="steps">Each step's label and chart. The first is shown initially.</param>
    /// <exception cref="ArgumentException">
    /// There are no steps, a label is repeated, a chart has its own slider, or the charts' axes differ.
    /// </exception>
    public static Picture Of(string label, params IEnumerable<(string Step, Picture Picture)> steps) => Draw(null, label, steps);

    /// <summary>Draws charts with a slider, showing a fixed title above the selected chart's own.</summary>
    /// <param name="title">The title for all steps.</param>
    /// <param name="label">The slider's label, such as <c>virtual nodes per node</c>.</param>
    /// <param name="steps">Each step's label and chart. The first is shown initially.</param>
    /// <exception cref="ArgumentException">
    /// There are no steps, a label is repeated, a chart has its own slider, or the charts' axes differ.
    /// </exception>
    public static Picture Of(string title, string label, params IEnumerable<(string Step, Picture Picture)> steps)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(title);
        return Draw(title, label, steps);
    }

    private static Picture Draw(string? title, string label, IEnumerable<(string Step, Picture Picture)> steps)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(label);
        ArgumentNullException.ThrowIfNull(steps);
        List<(string Step, Picture Picture)> all = [.. steps];
        Check(all);
        JsonObject[] figures = [.. all.Select(step => step.Picture.CopyFigure())];
        CheckPlaces(all, figures);
        CheckUnits(all, figures);
        CommonAxes.Set(figures);
        var layouts = figures.Select((figure, i) => LayoutOf(figure, title, all[i].Picture.Title)).ToList();
        SetSizes(layouts);
        var altText = AltTextOf(title, label, all);
        var traces = TraceSlots.Of([.. figures.Select(figure => figure["data"]!.AsArray())]);
        var figure = new JsonObject
        {
            ["data"] = new JsonArray([.. traces[0].Select(trace => trace.DeepClone())]),
            ["layout"] = layouts[0].DeepClone(),
            ["config"] = figures[0]["config"]!.DeepClone(),
            ["frames"] = FramesOf(all, traces, layouts),
        };
        var layout = figure["layout"]!;
        layout["sliders"] = new JsonArray(FigureJson.Parse(SliderControl.Of(label, [.. all.Select(step => step.Step)])));
        layout["meta"] = new JsonObject { ["alt"] = altText };
        return Picture.Of(all[0].Picture.Chart, title ?? all[0].Picture.Title, altText, figure);
    }

    private static void Check(List<(string Step, Picture Picture)> steps)
    {
        if (steps.Count == 0)
            throw new ArgumentException("There are no steps for the slider; give at least one.", nameof(steps));
        foreach (var (step, picture) in steps)
        {
            ArgumentException.ThrowIfNullOrWhiteSpace(step, nameof(steps));
            ArgumentNullException.ThrowIfNull(picture, nameof(steps));
            if (steps.Count(other => other.Step == step) > 1)
                throw new ArgumentException($"The step '{step}' appears twice; give each a unique name.", nameof(steps));
            if (picture.HasFrames)
                throw new ArgumentException($"The chart for step '{step}' has a slider of its own; sliders cannot be nested.", nameof(steps));
        }
    }

    /// <summary>Requires identical axis positions, because plotly.js can't move axes between frames.</summary>
    private static void CheckPlaces(List<(string Step, Picture Picture)> steps, JsonObject[] figures)
    {
        JsonNode? PlaceOf(int step, string axis) => figures[step]["layout"]![axis]?["domain"];
        foreach (var axis in AxesOf(figures))
        {
            for (var i = 1; i < figures.Length; i++)
            {
                // A row grows to make room for its notes, and the slider's frames move it.
                var isRowInBoth = axis[0] == 'y' && PlaceOf(0, axis) is not null && PlaceOf(i, axis) is not null;
                if (!isRowInBoth && !JsonNode.DeepEquals(PlaceOf(0, axis), PlaceOf(i, axis)))
                    throw new ArgumentException($"The charts for steps '{steps[0].Step}' and '{steps[i].Step}' have their {axis} at different places, {PlaceOf(0, axis)?.ToJsonString() ?? "the default position"} and {PlaceOf(i, axis)?.ToJsonString() ?? "the default position"}; all steps of a slider need the same layout.", nameof(steps));
            }
        }
    }

    /// <summary>Requires identical axis titles, because a shared range needs the same quantity and unit.</summary>
    private static void CheckUnits(List<(string Step, Picture Picture)> steps, JsonObject[] figures)
    {
        JsonNode? TitleOf(int step, string axis) =>
            figures[step]["layout"]![axis]?["uirevision"] ?? figures[step]["layout"]![axis]?["title"]?["text"];
        foreach (var axis in AxesOf(figures))
        {
            for (var i = 1; i < figures.Length; i++)
            {
                if (!JsonNode.DeepEquals(TitleOf(0, axis), TitleOf(i, axis)))
                    throw new ArgumentException($"The charts for steps '{steps[0].Step}' and '{steps[i].Step}' measure different things along their {axis}, {TitleOf(0, axis)?.ToJsonString() ?? "nothing"} and {TitleOf(i, axis)?.ToJsonString() ?? "nothing"}; all steps of a slider need the same quantity and unit.", nameof(steps));
            }
        }
    }

    private static IEnumerable<string> AxesOf(JsonObject[] figures) => figures.SelectMany(figure => figure["layout"]!.AsObject().Select(pair => pair.Key))
        .Where(name => name.Contains("axis", StringComparison.Ordinal) || name.StartsWith("polar", StringComparison.Ordinal)).Distinct(StringComparer.Ordinal);

    /// <summary>Returns a step's layout without its metadata, and with the shared title above its own.</summary>
    private static JsonObject LayoutOf(JsonObject figure, string? title, string stepTitle)
    {
        var layout = figure["layout"]!.AsObject();
        layout.Remove("meta");
        if (title is not null)
            FigureJson.SetTitle(layout, title, stepTitle);
        return layout;
    }

    /// <summary>
    /// Gives all steps the largest height and margins, so that nothing jumps, plus room for the slider.
    /// </summary>
    private static void SetSizes(List<JsonObject> layouts)
    {
        const double sliderHeight = 76;
        double Margin(JsonObject layout, string side) => (layout["margin"]?[side] ?? layout["template"]?["layout"]?["margin"]?[side])?.GetValue<double>() ?? 0;
        var height = layouts.Max(layout => layout["height"]!.GetValue<double>() - Margin(layout, "t")) + layouts.Max(layout => Margin(layout, "t"));
        var margins = Sides.Select(side => (side, Size: layouts.Max(layout => Margin(layout, side)))).ToList();
        foreach (var layout in layouts)
        {
            layout["height"] = height + sliderHeight;
            layout["margin"] = new JsonObject(margins.Select(margin => KeyValuePair.Create(margin.side, (JsonNode?)(margin.Size + (margin.side == "b" ? sliderHeight : 0)))));
        }
    }

    private static JsonArray FramesOf(List<(string Step, Picture Picture)> steps, JsonObject[][] traces, List<JsonObject> layouts)
    {
        var slots = traces[0].Select((_, slot) => Differences.Of([.. traces.Select(step => step[slot])])).ToList();
        var layoutDifferences = Differences.Of(layouts);
        return new JsonArray([.. steps.Select((step, k) =>
        {
            layoutDifferences[k]["meta"] = new JsonObject { ["alt"] = step.Picture.AltText };
            return new JsonObject
            {
                ["name"] = step.Step,
                ["data"] = new JsonArray([.. slots.Select(slot => slot[k])]),
                ["traces"] = new JsonArray([.. slots.Select((_, slot) => JsonValue.Create(slot))]),
                ["layout"] = layoutDifferences[k],
            };
        })]);
    }

    private static string AltTextOf(string? title, string label, List<(string Step, Picture Picture)> steps)
    {
        var texts = steps.Select(step => $"At {step.Step}: {(steps.Count <= FewSteps ? step.Picture.AltText : step.Picture.Title + ".")}");
        return $"{(title is null ? "" : $"{title}. ")}A slider sets {label}, in {Numbers.Of(steps.Count, "step")}. {string.Join(" ", texts)}";
    }
}
