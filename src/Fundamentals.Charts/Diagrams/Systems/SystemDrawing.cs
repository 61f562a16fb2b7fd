namespace Fundamentals.Charts.Diagrams;

/// <summary>Draws a system from back to front: boundaries, arrows, boxes, labels and the text below.</summary>
/// <param name="model">The system.</param>
/// <param name="grid">Where its parts are.</param>
/// <param name="canvas">Where to draw.</param>
internal sealed class SystemDrawing(SystemModel model, SystemGrid grid, Canvas canvas)
{
    private static readonly Ink TransactionLine = Hue.Blue.Line;

    public static Diagram Draw(SystemModel model, string title, string subtitle)
    {
        var grid = new SystemGrid(model);
        var canvas = new Canvas(grid.Width);
        var key = string.Concat(
            subtitle,
            model.StaleValues.Count > 0 ? " Striped values are out of date." : "",
            model.Arrows.Exists(arrow => arrow.Style == ArrowStyle.InFlight) ? " Dashed arrows are in flight." : "");
        var top = canvas.Heading(title, key);
        grid.PlaceRows(top + 16);

        var drawing = new SystemDrawing(model, grid, canvas);
        var unlabeled = drawing.DrawPicture(new(4, top + 2, grid.Width - 8, grid.Bottom + 8 - top));
        var bottom = NumberedSentence.Draw(canvas, grid.Bottom + 4, model.Sentences);
        if (unlabeled.Count > 0)
            bottom = canvas.Note(bottom, $"No room for these labels: {string.Join("; ", unlabeled)}.");
        return canvas.ToDiagram(bottom, [subtitle, .. model.Describe()]);
    }

    /// <summary>Returns the arrows whose labels didn't fit.</summary>
    private List<Connection> DrawPicture(Box area)
    {
        var router = new ArrowRouter(model, grid);
        var routes = model.Arrows.ConvertAll(arrow => (Arrow: arrow, Legs: router.Route(arrow)));
        var legs = routes.SelectMany(route => route.Legs).ToList();
        var boundaries = model.Boundaries.OrderBy(inner => model.Boundaries.Count(outer => outer.Encloses(inner)));
        foreach (var boundary in boundaries)
            DrawBoundary(boundary);
        foreach (var (arrow, route) in routes)
            DrawArrow(arrow, route);
        foreach (var box in model.Boxes)
            new BoxDrawing(model, box).Draw(canvas, grid[box]);

        List<Box> taken = [.. model.Boxes.Select(box => grid[box])];
        foreach (var boundary in boundaries)
            taken.Add(DrawTitle(boundary, legs));
        var labels = new ArrowLabels(canvas, area, taken, legs, [.. boundaries.Select(boundary => grid[boundary])]);
        return routes.FindAll(route => !labels.TryDraw(route.Arrow, route.Legs, InkOf(route.Arrow)))
            .ConvertAll(route => route.Arrow);
    }

    private static Ink FillOf(Part boundary) => boundary.Kind switch
    {
        PartKind.Region => Hue.Empty.Fill,
        PartKind.Database => Ink.Paper,
        _ => Ink.Transaction,
    };

    private Ink InkOf(Connection arrow) => arrow.Style switch
    {
        ArrowStyle.Supporting => Ink.Quiet,
        ArrowStyle.Lost or ArrowStyle.Error => Hue.Fault.Line,
        _ => model.HueOf(arrow.Label).Line,
    };

    private void DrawBoundary(Part boundary)
    {
        var box = grid[boundary];
        if (boundary.Kind == PartKind.Transaction)
        {
            canvas.Rectangle(box, TransactionLine, radius: 9);
            box = box.Grow(-2.5);
        }

        canvas.Rectangle(box, FillOf(boundary), boundary.Kind == PartKind.Database ? Ink.Quiet : null, radius: 7);
    }

    /// <summary>Slides a boundary's title along its edge to a place that no arrow crosses, if there is one.</summary>
    private Box DrawTitle(Part boundary, List<Leg> legs)
    {
        var (box, isRegion) = (grid[boundary], boundary.Kind == PartKind.Region);
        var font = boundary.Kind == PartKind.Database ? Font.Small : Font.Value;
        var text = font.Fit(boundary.Title, box.Width - 12);
        var slack = box.Width - 12 - font.WidthOf(text);
        var y = isRegion ? box.Top + (SystemGrid.TitleHeight / 2) : box.Bottom - (SystemGrid.TitleHeight / 2) - 1;
        double[] fractions = isRegion ? [0, 1, 0.5] : [0.5, 0, 1];
        var place = fractions
            .Select(fraction => new Box(box.Left + 6 + (slack * fraction), y - 8, font.WidthOf(text), 16))
            .MinBy(candidate => legs.Count(leg => leg.Crosses(candidate.Grow(3))));
        canvas.Rectangle(place, FillOf(boundary));
        var ink = boundary.Kind == PartKind.Transaction ? TransactionLine : Ink.Quiet;
        canvas.Text(new(place.Left, y), text, font, ink);
        return place;
    }

    private void DrawArrow(Connection arrow, List<Leg> route)
    {
        var (ink, thickness) = (InkOf(arrow), arrow.Style is ArrowStyle.Main or ArrowStyle.Error ? 2.5 : 1.4);
        var last = route[^1];
        var neck = last.To.Toward(last.From, Math.Min(1, 12 / last.Length));
        foreach (var leg in route.SkipLast(1).Append(last with { To = neck }))
            canvas.Line(leg.From, leg.To, ink, thickness, isDashed: arrow.Style == ArrowStyle.InFlight);
        if (arrow.Style == ArrowStyle.Lost)
            canvas.Cross(neck, radius: 5, ink, thickness: 2.5);
        else
            canvas.Arrow(neck, last.To, ink, thickness);
    }
}
