using System.ComponentModel;

namespace Fundamentals.Notebooks.Display;

public static partial class DisplayExtensions
{
    /// <summary>Shows a value in the given MIME types.</summary>
    /// <remarks>It's generic so that it wins over the formatting library's extension, which takes an object.</remarks>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static DisplayHandle Display<T>(this T value, string[] mimeTypes) => CellDisplay.display(value, mimeTypes);
}
