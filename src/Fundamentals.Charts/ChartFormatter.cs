using System.Runtime.CompilerServices;
using Fundamentals.Faults;
using Fundamentals.Simulator;
using Microsoft.DotNet.Interactive.Formatting;
using Plotly.NET;

namespace Fundamentals.Charts;

/// <summary>
/// Displays charts in a notebook without a network. The Plotly.NET.Interactive package offers only HTML that loads its
/// scripts from CDNs. If a notebook uses both, the one registered last writes the HTML of a <see cref="GenericChart"/>.
/// </summary>
public static class ChartFormatter
{
    /// <summary>The MIME type of a plotly figure.</summary>
    internal const string PlotlyMimeType = "application/vnd.plotly.v1+json";

    private const string SvgMimeType = "image/svg+xml";

    private static readonly string[] MimeTypes = [PlotlyMimeType, HtmlFormatter.MimeType, PlainTextFormatter.MimeType];

    /// <summary>
    /// Registers the notebook formatters. A <see cref="Picture"/> or a Plotly.NET <see cref="GenericChart"/> is then
    /// displayed as figure JSON, HTML and plain text, and a <see cref="Diagram"/> as SVG, HTML and plain text. A
    /// <see cref="FaultSearch"/> gets the <see cref="RunLog"/> and a diagram of its failure, and a
    /// <see cref="Simulation"/> its <see cref="Lifelines"/>. It is safe to call more than once.
    /// </summary>
    public static void Register()
    {
        PlotlyLibraries.KeepTogether();
        RegisterCharts();
        ObjectFormatters.Register();
    }

    // This is a separate method because the JIT loads Plotly.NET before running any method that mentions its types.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void RegisterCharts()
    {
        Register<Picture>(picture => picture);
        Register<GenericChart>(Picture.Of);
        Formatter.SetPreferredMimeTypesFor(
            typeof(Diagram), SvgMimeType, HtmlFormatter.MimeType, PlainTextFormatter.MimeType);
        Formatter.Register<Diagram>(diagram => diagram.Svg, SvgMimeType);
        Formatter.Register<Diagram>(diagram => DiagramHtml.Of(diagram), HtmlFormatter.MimeType);
        Formatter.Register<Diagram>(diagram => diagram.AltText, PlainTextFormatter.MimeType);
        Formatter.SetPreferredMimeTypesFor(typeof(FaultSearch), HtmlFormatter.MimeType, PlainTextFormatter.MimeType);
        Formatter.Register<FaultSearch>(SearchResult.Html, HtmlFormatter.MimeType);
        Formatter.Register<FaultSearch>(SearchResult.Text, PlainTextFormatter.MimeType);
        Formatter.SetPreferredMimeTypesFor(typeof(RunLog), HtmlFormatter.MimeType, PlainTextFormatter.MimeType);
        Formatter.Register<RunLog>(log => LogHtml.Of(log.View(marks: [])), HtmlFormatter.MimeType);
        Formatter.Register<RunLog>(log => log.ToString(), PlainTextFormatter.MimeType);
    }

    private static void Register<T>(Func<T, Picture> pictureOf)
    {
        Formatter.SetPreferredMimeTypesFor(typeof(T), MimeTypes);
        Formatter.Register<T>(value => pictureOf(value).Json, PlotlyMimeType);
        Formatter.Register<T>(value => pictureOf(value).Html, HtmlFormatter.MimeType);
        Formatter.Register<T>(value => pictureOf(value).AltText, PlainTextFormatter.MimeType);
    }
}
