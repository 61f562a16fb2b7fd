using System.Drawing;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using static Fundamentals.Charts.Tests.Dashboards.DashboardRunTests;

namespace Fundamentals.Charts.Tests.Dashboards;

public sealed partial class RunLayoutTests
{
    private static readonly string[] Words = ["a", "p99", "load", "retries", "<b>&", "acknowledged", new('x', 80)];

    [Theory]
    [InlineData(570, 13, int.MaxValue)]
    [InlineData(285, 11, 8)]
    public void Labels_OfRandomRuns_AreAllThereAndNeverOverlap(int plotWidth, int fontSize, int marginLineLength)
    {
        for (var seed = 0; seed < Sweep.Of(1000, sample: 20); seed++)
        {
            var runs = RandomRuns(new Random(seed));
            var layout = Figure.Parse(DashboardChart.OfRuns("t", new Axis("time"), runs))["layout"]!;
            var height = Number(layout["height"]) - Number(layout["margin"]!["t"]) - Number(layout["margin"]!["b"]);
            var screen = new Screen(plotWidth, height, fontSize, marginLineLength);

            // Labels inside a panel are optional extras, which DashboardRunTests covers.
            var around = Labels(layout).Where(label => label["yref"].Text() == "paper" || label["ax"] is not null);
            RectangleF[] boxes = [.. around.Select(label => screen.BoxOf(label, layout))];

            var expected = runs[0].Panels.Sum(panel => 1 + panel.Lines.Count)
                + runs.Sum(run => 2 + run.Faults.DistinctBy(fault => fault.Name).Count());
            Assert.Equal(expected, boxes.Length);
            foreach (var (i, box) in boxes.Index())
            {
                Assert.True(box is { Top: > -1, Left: > -1 } && box.Bottom < height + 1, $"Seed {seed}: clipped.");
                Assert.False(boxes.Take(i).Any(box.IntersectsWith), $"Seed {seed}: label {i} overlaps another.");
            }
        }
    }

    private static DashboardRun[] RandomRuns(Random random)
    {
        T[] Some<T>(int least, int most, Func<T> create) =>
            [.. Enumerable.Range(0, random.Next(least, most + 1)).Select(_ => create())];
        string Name() => string.Join(' ', random.GetItems(Words, random.Next(1, 5)));
        FaultPeriod Fault(int from) => new(Name(), from, from + random.Next(60));

        // With so few possible values, many lines end at the same point.
        Series Line(string name) => new(name, [(0, 1), (100, random.Next(1, 4) * Math.Pow(10, random.Next(3)))]);

        var panels = Some(1, 3, () =>
            (Metric: new Axis(Name(), "ms") { IsLogarithmic = random.Next(4) == 0 }, Names: Some(1, 8, Name)));
        return Some(1, 3, () =>
            new DashboardRun(Name(), [.. panels.Select(panel => (panel.Metric, panel.Names.Select(Line).ToArray()))])
            {
                Outcome = Name(),
                Faults = Some(0, 4, () => Fault(random.Next(100))),
            });
    }

    [GeneratedRegex("<[^>]*>", RegexOptions.None, 1000)]
    private static partial Regex Tag();

    /// <summary>Estimates where plotly.js draws an annotation, in pixels from the plot's top left corner.</summary>
    private sealed record Screen(double Width, double Height, int FontSize, int MarginLineLength)
    {
        public RectangleF BoxOf(JsonNode label, JsonNode layout)
        {
            var isInMargin = label["yref"].Text() != "paper";
            var lines = label["text"].Text().Split("<br>").Select(line => Tag().Replace(line, ""))
                .SelectMany(line => isInMargin ? Wrap(line) : [line]).ToList();
            var width = lines.Max(line => WebUtility.HtmlDecode(line).Length) * FontSize * 0.5;
            var height = lines.Count * FontSize * 1.3;
            var shift = label["xanchor"].Text() switch { "left" => 0, "center" => width / 2, _ => width };
            var left = (Number(label["x"]) * Width) - shift + (isInMargin ? Number(label["ax"]) : 0);
            var top = isInMargin ? CenterOf(label, layout) - (height / 2) : (1 - Number(label["y"])) * Height;
            return new RectangleF((float)left, (float)top, (float)width, (float)height);
        }

        // The book wraps labels in a phone's margin between words.
        private List<string> Wrap(string text)
        {
            var lines = new List<string>();
            foreach (var word in text.Split(' '))
            {
                if (lines.Count > 0 && lines[^1].Length + 1 + word.Length <= MarginLineLength)
                    lines[^1] += $" {word}";
                else
                    lines.Add(word);
            }

            return lines;
        }

        private double CenterOf(JsonNode label, JsonNode layout)
        {
            var axis = layout[label["yref"].Text().Replace("y", "yaxis")]!;
            var (range, domain) = (Values(axis["range"]), Values(axis["domain"]));
            var fraction = (Number(label["y"]) - range[0]) / (range[1] - range[0]);
            return ((1 - double.Lerp(domain[0], domain[1], fraction)) * Height) + Number(label["ay"]);
        }
    }
}
