using System.Globalization;
using System.Net;
using System.Text;

namespace Fundamentals.Notebooks.Display;

/// <summary>
/// Shows objects: a sequence as a table of pages, with a column for each property of its items; an object as a table of
/// its properties; what these refer to collapsed. Bounded in depth, items and size, so that cycles and endless sequences end.
/// </summary>
internal sealed class ObjectView
{
    private const int PageRows = 50;
    private const int MaxRows = 500;
    private const int MaxNestedRows = 20;
    private const int MaxDepth = 4;
    private const int MaxCellText = 2_000;

    // Once so many cells are filled, what the others refer to is left out.
    private const int MaxCells = 1_000;

    private int _cells;

    /// <summary>Shows a sequence or an object.</summary>
    public static MimeBundle Of(object value)
    {
        // The name of an anonymous type means nothing: such an object is a row.
        if (ObjectShape.IsAnonymous(value.GetType()))
        {
            var row = Array.CreateInstance(value.GetType(), 1);
            row.SetValue(value, 0);
            value = row;
        }

        var table = Table.Of(value, MaxRows);
        var head = table.IsOfProperties ? ObjectShape.NameOf(value.GetType()) : "";
        if (table.Columns.Count == 0 || table.IsOfProperties && table.Rows.Count == 0)
            return MimeBundle.FromText(table.IsOfProperties ? head : Line(table));
        var html = new ObjectView().Pages(table);
        return MimeBundle.From(
        [
            new(MimeBundle.Html, head.Length == 0 ? html : $"<details open><summary>{WebUtility.HtmlEncode(head)}</summary>{html}</details>"),
            new(MimeBundle.PlainText, Plain(table, head)),
        ]);
    }

    private static string Line(Table table)
    {
        var items = table.Rows.Take(PageRows).Select(ObjectShape.Brief);
        var rest = table.Rows.Count <= PageRows ? "" : table.Count is { } all ? FormattableString.Invariant($", … ({all - PageRows:N0} more)") : ", …";
        return $"[ {string.Join(", ", items)}{rest} ]".Replace("[  ]", "[ ]", StringComparison.Ordinal);
    }

    private string Pages(Table table)
    {
        var html = new StringBuilder();
        for (var from = 0; from == 0 || from < table.Rows.Count; from += PageRows)
        {
            var to = Math.Min(from + PageRows, table.Rows.Count);
            var page = Html(table, from, to, depth: 0);
            html.Append(from == 0 ? page : $"<details><summary>Rows {from + 1} to {to}</summary>{page}</details>");
        }

        var more = table.Rows.Count > PageRows && table.Rows.Count == table.Count ? FormattableString.Invariant($"{table.Count:N0} rows.") : table.More(table.Rows.Count);
        return more.Length == 0 ? html.ToString() : html.Append("<p>").Append(more).Append("</p>").ToString();
    }

    private string Html(Table table, int from, int to, int depth)
    {
        var html = new StringBuilder("<table>");
        if (!table.IsOfProperties)
        {
            html.Append("<thead><tr>");
            foreach (var column in table.Columns)
                html.Append(CultureInfo.InvariantCulture, $"<th scope=\"col\"{Align(column)}>{WebUtility.HtmlEncode(Heading.Of(column.Name))}</th>");
            html.Append("</tr></thead>");
        }

        html.Append("<tbody>");
        foreach (var row in table.Rows.Skip(from).Take(to - from))
        {
            html.Append("<tr>");
            foreach (var column in table.Columns)
                html.Append(CultureInfo.InvariantCulture, $"<td{Align(column)}>{Cell(row is null ? null : ObjectShape.Read(column, row), depth)}</td>");
            html.Append("</tr>");
        }

        return html.Append("</tbody></table>").ToString();
    }

    private string Cell(object? value, int depth)
    {
        _cells++;
        if (value is not null && ChosenForms.HasHtmlForTables(value.GetType()))
            return (string)OwnText.Ask(() => ChosenForms.Write(value, MimeBundle.Html))!;
        if (OwnText.Of(value) is { } text)
            return Encode(text.Length <= MaxCellText ? text : text[..MaxCellText] + "…");
        var brief = Encode(ObjectShape.Brief(value));
        if (depth == MaxDepth || _cells > MaxCells || OwnText.Ask(() => Table.Of(value!, MaxNestedRows)) is not Table { Columns.Count: > 0, Rows.Count: > 0 } table)
            return brief;
        return $"<details><summary>{brief}</summary>{Html(table, 0, table.Rows.Count, depth + 1)}{table.More(table.Rows.Count)}</details>";
    }

    private static string Encode(string text) => text.Contains('\n', StringComparison.Ordinal) ? $"<pre>{WebUtility.HtmlEncode(text)}</pre>" : WebUtility.HtmlEncode(text);

    private static string Align(Column column) => column.IsNumber ? " style=\"text-align:right\"" : " style=\"text-align:left\"";

    private static string Plain(Table table, string head)
    {
        var rows = table.Rows.Take(PageRows).Select(row => table.Columns.ConvertAll(column => row is null ? "null" : ObjectShape.Brief(ObjectShape.Read(column, row)))).ToList();
        var widths = table.Columns.Select((column, i) => rows.Select(row => row[i].Length).Append(table.IsOfProperties ? 0 : column.Name.Length).Max()).ToList();
        var lines = rows.Select(row => string.Join("  ", row.Select((cell, i) => table.Columns[i].IsNumber ? cell.PadLeft(widths[i]) : cell.PadRight(widths[i]))).TrimEnd());
        if (table.IsOfProperties)
            lines = lines.Select(line => head.Length == 0 ? line : "  " + line).Prepend(head).Where(line => line.Length > 0);
        else
            lines = lines.Prepend(string.Join("  ", table.Columns.Select((column, i) => column.IsNumber ? column.Name.PadLeft(widths[i]) : column.Name.PadRight(widths[i]))).TrimEnd());
        var more = table.More(rows.Count);
        return string.Join('\n', more.Length == 0 ? lines : lines.Append(more));
    }
}
