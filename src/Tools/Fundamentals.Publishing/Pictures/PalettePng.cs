using System.Globalization;
using ImageMagick;

namespace Fundamentals.Publishing.Pictures;

/// <summary>
/// Pictures as PNG files with a palette. SVG would often be smaller, but GitHub's notebook preview cleans it and then
/// leaves parts of it out, or all (Cantera/cantera-jupyter #37, xflr6/graphviz #182).
/// </summary>
internal static class PalettePng
{
    // The first one that gives a small enough file is used.
    private static readonly uint[] PaletteSizes = [256, 64, 16];

    /// <summary>Makes the best palette picture that is small enough.</summary>
    /// <param name="drawing">The picture in full colour.</param>
    /// <param name="maxBytes">How many bytes it may take.</param>
    /// <exception cref="PictureException">Even the plainest takes more.</exception>
    public static byte[] Fit(Drawing drawing, int maxBytes)
    {
        byte[] png = [];
        foreach (var colors in PaletteSizes)
        {
            png = Encode(drawing, colors);
            if (png.Length <= maxBytes)
                return png;
        }

        throw new PictureException($"the picture of its figure takes {png.Length:N0} bytes even with few colours, "
            + $"more than {maxBytes:N0}. Draw fewer points or marks.");
    }

    private static byte[] Encode(Drawing drawing, uint colors)
    {
        using var image = new MagickImage(drawing.Png);
        // VS Code ignores an output's saved width, and shows the file at its own size.
        image.Resize((uint)drawing.Width, (uint)drawing.Height);
        image.Quantize(new QuantizeSettings { Colors = colors, DitherMethod = DitherMethod.No });
        image.Strip();
        image.Settings.SetDefine(MagickFormat.Png, "exclude-chunks", "date,time,gama,chrm,srgb,bkgd,phys");
        image.Settings.SetDefine(MagickFormat.Png, "compression-level", 9.ToString(CultureInfo.InvariantCulture));
        image.Settings.SetDefine(MagickFormat.Png, "compression-filter", "0");
        return image.ToByteArray(MagickFormat.Png8);
    }
}
