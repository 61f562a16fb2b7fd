using System.Globalization;
using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Documents;

namespace Fundamentals.Book.Pages;

/// <summary>What a cell's metadata tells a workshop's host. See FrontEnd/present.</summary>
/// <param name="Note">Advice for the steps that show the cell, as plain text.</param>
/// <param name="Minutes">How long the cell's exercise takes.</param>
internal sealed record HostData(string? Note, int? Minutes)
{
    /// <summary>Reads a cell's <c>host_note</c> and <c>minutes</c>, and leaves out one that is malformed.</summary>
    /// <param name="cell">The cell.</param>
    /// <param name="problems">Receives what is malformed, to be read after the notebook's name.</param>
    public static HostData Of(Cell cell, ICollection<string> problems)
    {
        var (note, minutes) = (cell.Metadata["host_note"], cell.Metadata["minutes"]);
        var data = new HostData(
            note is JsonValue text && text.TryGetValue(out string? words) ? words : null,
            minutes is JsonValue number && number.TryGetValue(out int count) && count > 0 ? count : null);
        if (note is not null && data.Note is null)
            problems.Add($"ignores the host_note of cell '{cell.Id}', because it isn't a string");
        if (minutes is not null && data.Minutes is null)
            problems.Add($"ignores the minutes of cell '{cell.Id}', because they aren't a whole number above 0");
        return data;
    }

    /// <summary>Renders it as HTML attributes, each after a space.</summary>
    public string ToAttributes() =>
        (Note is null ? string.Empty : $" data-note=\"{Html.Escape(Note)}\"")
        + (Minutes is null ? string.Empty : string.Create(CultureInfo.InvariantCulture, $" data-minutes=\"{Minutes}\""));
}
