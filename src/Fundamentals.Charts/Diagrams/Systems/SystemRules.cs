namespace Fundamentals.Charts.Diagrams;

/// <summary>Finds what can't be drawn legibly. Each check returns what the author should change, or null.</summary>
internal static class SystemRules
{
    private const int MaxColumns = 5;
    private const int MaxRows = 4;
    private const int MaxBoundaries = 8;
    private const int MaxArrows = 16;
    private const int MaxDepth = 3;

    public static string? Check(SystemModel model, Part part)
    {
        if (model.Parts.Exists(other => other.Name == part.Name))
            return $"The name '{Words.Text(part.Name)}' is used twice. Give each box and boundary its own name.";
        return part.IsBoundary ? CheckBoundary(model, part) : CheckBox(model, part);
    }

    public static string? Check(SystemModel model, Connection arrow)
    {
        var ends = $"'{Words.Text(arrow.From.Name)}' and '{Words.Text(arrow.To.Name)}'";
        if (arrow.From.Cells.Meets(arrow.To.Cells))
            return $"{ends} are in the same place. Draw the arrow between two separate things.";
        if (model.Arrows.Count(other => other.Joins(arrow.From, arrow.To)) == 2)
            return $"{ends} already have two arrows between them. Combine two of the labels.";
        return model.Arrows.Count == MaxArrows ? TooMany(MaxArrows, "arrows") : null;
    }

    private static string TooMany(int limit, string things) =>
        $"A diagram has room for {limit} {things}. Remove some, or split it into two diagrams.";

    private static string? CheckBox(SystemModel model, Part box)
    {
        var place = $"({box.Cells.Left}, {box.Cells.Top})";
        if (!new Cells(0, 0, MaxColumns - 1, MaxRows - 1).Contains(box.Cells))
        {
            return $"'{box.Title}' is at {place}, outside the grid. "
                + $"Use a column from 0 to {MaxColumns - 1} and a row from 0 to {MaxRows - 1}.";
        }

        return model.Boxes.FirstOrDefault(other => other.Cells == box.Cells) is { } taken
            ? $"'{taken.Title}' and '{box.Title}' are both at {place}. Move one to a free (column, row)."
            : null;
    }

    private static string? CheckBoundary(SystemModel model, Part boundary)
    {
        List<Part> all = [.. model.Boundaries, boundary];
        var crossed = model.Boundaries.FirstOrDefault(other =>
            other.Cells.Meets(boundary.Cells) && !other.Encloses(boundary) && !boundary.Encloses(other));
        if (crossed is not null)
        {
            return $"'{Words.Text(boundary.Name)}' overlaps '{Words.Text(crossed.Name)}'. "
                + "Move the boxes so that the two are apart, or one is inside the other.";
        }

        if (all.Exists(inner => all.Count(outer => outer.Encloses(inner)) >= MaxDepth))
            return $"Boundaries can be nested {MaxDepth} deep. Remove '{Words.Text(boundary.Name)}' or another one.";
        return all.Count > MaxBoundaries ? TooMany(MaxBoundaries, "boundaries") : null;
    }
}
