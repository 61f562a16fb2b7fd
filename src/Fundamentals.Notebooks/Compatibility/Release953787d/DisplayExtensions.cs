using System.ComponentModel;

namespace Fundamentals.Notebooks.Display;

public static partial class DisplayExtensions
{
    /// <summary>Shows a value in the given MIME types.</summary>
    /// <remarks>As an array parameter, this would be ambiguous with the formatting library's extension.</remarks>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static DisplayHandle Display(this object? value, IEnumerable<string> mimeTypes) =>
        CellDisplay.display(value, [.. mimeTypes]);
}
