using System.Collections;
using System.ComponentModel;
using System.Data;
using System.Net;
using System.Numerics;
using System.Text.Json.Nodes;
using System.Xml;
using System.Xml.Linq;
using Fundamentals.Notebooks.Display;
using Microsoft.DotNet.Interactive.Formatting;

namespace Fundamentals.Notebooks.Tests.Display;

public sealed class ValueFormatterTests
{
    [Theory]
    [InlineData(1, "1")]
    [InlineData(1.5, "1.5")]
    [InlineData("a <b>", "a <b>")]
    [InlineData(true, "True")]
    [InlineData(null, "null")]
    [InlineData(DayOfWeek.Friday, "Friday")]
    public void Format_PlainValue_IsPlainTextAlone(object? value, string text) =>
        Assert.Equal([(MimeBundle.PlainText, text)], Contents(ValueFormatter.Format(value)));

    [Fact]
    public void Format_OneAnonymousObject_IsATableOfOneRowWithoutTheNameOfItsType()
    {
        var text = ValueFormatter.Format(new { Runs = 300, Names = new List<string> { "a", "b" } }).Text!;

        Assert.Contains("Runs", text, StringComparison.Ordinal);
        Assert.Contains("a, b", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Anonymous", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Format_PropertyHiddenFromEditors_GetsNoColumn() => Assert.Equal(
        ValueFormatter.Format(new[] { new { QueueLength = 3 } }).Text,
        ValueFormatter.Format(new[] { new Renamed(3) }).Text);

    private static XmlDocument Order()
    {
        var document = new XmlDocument();
        document.LoadXml("<order id='7'><item>book</item><gift/></order>");
        return document;
    }

    private sealed record Renamed(int QueueLength)
    {
        [EditorBrowsable(EditorBrowsableState.Never)]
        public int InLine => QueueLength;
    }

    /// <summary>What has a text of its own; a date is written as ISO 8601 has it, and no digit or fraction is lost.</summary>
    public static TheoryData<object, string> Texts => new()
    {
        { 99999999.5, "99999999.5" },
        { 1 / 3.0, "0.3333333333333333" },
        { 0.1f, "0.1" },
        { 1.10m, "1.10" },
        { (Half)1.1, "1.1" },
        { Int128.MaxValue, "170141183460469231731687303715884105727" },
        { BigInteger.Pow(10, 30), "1000000000000000000000000000000" },
        { new Complex(1, 2.5), "<1; 2.5>" },
        { new DateTime(2026, 1, 2, 3, 4, 5, 60), "2026-01-02 03:04:05.06" },
        { new DateTime(2026, 1, 2, 0, 0, 0, DateTimeKind.Utc), "2026-01-02 00:00:00Z" },
        { new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.FromHours(1)), "2026-01-02 03:04:05+01:00" },
        { new DateOnly(2026, 1, 2), "2026-01-02" },
        { new TimeOnly(3, 4, 5), "03:04:05" },
        { new Uri("http://a.b/c"), "http://a.b/c" },
        { new Version(1, 2), "1.2" },
        { IPAddress.Loopback, "127.0.0.1" },
        { XElement.Parse("<a><b /></a>"), "<a>\n  <b />\n</a>" },
        { XDocument.Parse("<a>1</a>"), "<a>1</a>" },
        { Order(), "<order id=\"7\"><item>book</item><gift /></order>" },
        { Order().SelectSingleNode("//gift")!, "<gift />" },
        { Order().SelectSingleNode("//@id")!, "id=\"7\"" },
        { Order().SelectSingleNode("//item/text()")!, "book" },
        { Order().SelectSingleNode("//item")!.CreateNavigator()!, "<item>book</item>" },
        { JsonNode.Parse("[{\"a\":1}]")!, "[\n  {\n    \"a\": 1\n  }\n]" },
        { "abc".AsMemory(), "abc" },
        { DBNull.Value, "null" },
        { new Mute(), "InvalidOperationException: no text" },
        { Task.CompletedTask, "A completed task. Use await to get its result." },
        { new ValueTask<int>(new TaskCompletionSource<int>().Task), "A task that has not completed. Use await to wait for it." },
    };

    [Theory]
    [MemberData(nameof(Texts))]
    public void Format_ValueWithATextOfItsOwn_IsThatTextInATableAsOutside(object value, string text)
    {
        Assert.Equal([(MimeBundle.PlainText, text)], Contents(ValueFormatter.Format(value)));
        var bundle = ValueFormatter.Format(new[] { new { Value = value } });
        Assert.Equal("Value\n" + text.Replace('\n', '↵'), bundle.Text);
        Assert.Contains($"<td style=\"text-align:left\">{(text.Contains('\n', StringComparison.Ordinal) ? $"<pre>{WebUtility.HtmlEncode(text)}</pre>" : WebUtility.HtmlEncode(text))}</td>", bundle.TextOf(MimeBundle.Html), StringComparison.Ordinal);
    }

    /// <summary>What is shown by its items.</summary>
    public static TheoryData<object, string> Sequences => new()
    {
        { Enumerable.Range(1, 3).Select(i => BigInteger.Pow(10, i)), "[ 10, 100, 1000 ]" },
        { new[] { 0.1, 1 / 3.0 }, "[ 0.1, 0.3333333333333333 ]" },
        { Array.Empty<int>(), "[ ]" },
        { Order().SelectNodes("/order/*")!, "[ <item>book</item>, <gift /> ]" },
        { new object?[] { 1, null, "a" }, "[ 1, null, a ]" },
        { new[] { new Uri("http://a/") }, "[ http://a/ ]" },
        { new[] { "a, b", "" }, "Index  Value\n    0  a, b\n    1" },
        { Enumerable.Range(0, 1000).ToArray(), $"[ {string.Join(", ", Enumerable.Range(0, 50))}, … (950 more) ]" },
        { new[,] { { 1, 2 }, { 3, 4 } }, "Index  Value\n    0  1, 2\n    1  3, 4" },
        { new int[1, 2, 2], "Index  Value\n    0  [0, 0], [0, 0]" },
        { new ReadOnlyMemory<int>([1, 2]), "[ 1, 2 ]" },
        { new[] { 1, 2 }.AsQueryable().Where(n => n > 1), "[ 2 ]" },
        { new Hashtable { ["a"] = 1.5 }, "Key  Value\na    1.5" },
        { default(ArraySegment<int>), "Index  Value\n    0  InvalidOperationException: The underlying array is null." },
    };

    [Theory]
    [MemberData(nameof(Sequences))]
    public void Format_Sequence_IsItsItems(object value, string text) => Assert.Equal(text, ValueFormatter.Format(value).Text);

    [Fact]
    public void Format_PublicFields_AreMembersAsPropertiesAre()
    {
        Assert.Equal("Spot\n  Name  a\n  X     0.5", ValueFormatter.Format(new Spot()).Text);
        Assert.Equal("Name    X\na     0.5", ValueFormatter.Format(new[] { new Spot() }).Text);
        Assert.Equal("Empty", ValueFormatter.Format(new Empty()).Text);
    }

    [Fact]
    public void Format_DataTable_IsItsRows()
    {
        using var table = new DataTable("Orders");
        table.Columns.Add("Name");
        table.Columns.Add("Total", typeof(double));
        table.Rows.Add("a", 99999999.5);
        table.Rows.Add("b", DBNull.Value);

        const string Rows = "Name       Total\na     99999999.5\nb           null";
        Assert.Equal([Rows, Rows, Rows], new object[] { table, table.DefaultView, table.Select() }.Select(value => ValueFormatter.Format(value).Text));
        Assert.Equal("DataRow\n  Name   a\n  Total  99999999.5", ValueFormatter.Format(table.Rows[0]).Text);
    }

    [Fact]
    public void Format_TaskThatHasNotEnded_SaysHowToWaitForIt() =>
        Assert.Equal("A task that has not completed. Use await to wait for it.", ValueFormatter.Format(new TaskCompletionSource().Task).Text);

    [Fact]
    public void Format_Type_IsItsName() =>
        Assert.Equal([(MimeBundle.PlainText, "System.String")], Contents(ValueFormatter.Format(typeof(string))));

    [Fact]
    public void Format_SequenceOfRecords_IsATableThatEncodesHtml()
    {
        var bundle = ValueFormatter.Format(new[] { new Node("<a>", 1), new Node("b", 20) });
        Assert.Equal("Name  Keys\n<a>      1\nb       20", bundle.Text);
        Assert.Equal(
            "<table><thead><tr><th scope=\"col\" style=\"text-align:left\">Name</th><th scope=\"col\" style=\"text-align:right\">Keys</th></tr></thead><tbody>"
            + "<tr><td style=\"text-align:left\">&lt;a&gt;</td><td style=\"text-align:right\">1</td></tr>"
            + "<tr><td style=\"text-align:left\">b</td><td style=\"text-align:right\">20</td></tr></tbody></table>",
            bundle.TextOf(MimeBundle.Html));
    }

    [Fact]
    public void Format_Table_HasWordsAsHeadingsButKeepsTheNamesInPlainText()
    {
        var bundle = ValueFormatter.Format(new
        {
            ChargedTwice = 1, hitRate = 1, ReadMs = 1, BytesPerMs = 1, TraceId = 1, WriteP99 = 1, P99Ms = 1,
            MissedIn20Runs = 1, HTTPStatus = 1, n = 1, order_Id = 1,
        });

        Assert.Equal(
            [
                "Charged twice", "Hit rate", "Read (ms)", "Bytes per ms", "Trace ID", "Write p99", "P99 (ms)",
                "Missed in 20 runs", "HTTP status", "n", "order_Id",
            ],
            System.Xml.Linq.XElement.Parse(bundle.TextOf(MimeBundle.Html)!).Descendants("th").Select(th => th.Value));
        Assert.StartsWith("ChargedTwice  hitRate", bundle.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Format_LongSequence_SaysHowManyRowsThereAre() =>
        Assert.EndsWith("The first 50 of 60 rows.", ValueFormatter.Format(Enumerable.Range(0, 60).Select(n => new Node("n", n)).ToList()).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData(50, 1, "</table>")]
    [InlineData(51, 2, "<details><summary>Rows 51 to 51</summary><table><thead><tr><th scope=\"col\" style=\"text-align:left\">Name</th><th scope=\"col\" style=\"text-align:right\">Keys</th></tr></thead><tbody><tr><td style=\"text-align:left\">n</td><td style=\"text-align:right\">50</td></tr></tbody></table></details><p>51 rows.</p>")]
    [InlineData(500, 10, "</details><p>500 rows.</p>")]
    [InlineData(1234, 10, "</details><p>The first 500 of 1,234 rows.</p>")]
    public void Format_LongSequence_HasPagesThatOpen(int rows, int pages, string end)
    {
        var html = ValueFormatter.Format(Enumerable.Range(0, rows).Select(n => new Node("n", n)).ToList()).TextOf(MimeBundle.Html)!;
        Assert.Equal(pages, html.Split("<table>").Length - 1);
        Assert.Equal(Math.Min(rows, 500), html.Split("<tr><td").Length - 1);
        Assert.EndsWith(end, html, StringComparison.Ordinal);
    }

    [Fact]
    public void Format_WhatARowRefersTo_IsCollapsed()
    {
        var bundle = ValueFormatter.Format(new[] { new { Name = "a", Node = new Node("<b>", 1), Sizes = new List<int> { 1, 2 } } });
        Assert.EndsWith(
            "<tr><td style=\"text-align:left\">a</td><td style=\"text-align:left\"><details><summary>Node { Name = &lt;b&gt;, Keys = 1 }</summary>"
            + "<table><tbody><tr><td style=\"text-align:left\">Name</td><td style=\"text-align:left\">&lt;b&gt;</td></tr><tr><td style=\"text-align:left\">Keys</td><td style=\"text-align:left\">1</td></tr></tbody></table></details></td>"
            + "<td style=\"text-align:left\">1, 2</td></tr></tbody></table>",
            bundle.TextOf(MimeBundle.Html), StringComparison.Ordinal);
        Assert.Equal("Name  Node                           Sizes\na     Node { Name = <b>, Keys = 1 }  1, 2", bundle.Text);
    }

    [Fact]
    public void Format_Object_IsATableOfItsPropertiesUnderTheNameOfItsType()
    {
        var bundle = ValueFormatter.Format(new Node("a", 1));
        Assert.Equal("Node\n  Name  a\n  Keys  1", bundle.Text);
        Assert.StartsWith("<details open><summary>Node</summary><table><tbody><tr>", bundle.TextOf(MimeBundle.Html), StringComparison.Ordinal);
    }

    [Fact]
    public void Format_TupleOfPlainThings_IsALine() =>
        Assert.Equal([(MimeBundle.PlainText, "(1, two, 0.3333333333333333)")], Contents(ValueFormatter.Format((1, "two", 1 / 3.0))));

    [Fact]
    public void Format_HtmlMadeInCode_IsHtml() =>
        Assert.Equal("<b>x</b>", ValueFormatter.Format(PocketViewTags.b("x")).TextOf(MimeBundle.Html));

    [Fact]
    public void Format_Dictionary_IsATable() =>
        Assert.Equal("Key  Value\na        1\nbc      20", ValueFormatter.Format(new Dictionary<string, int> { ["a"] = 1, ["bc"] = 20 }).Text);

    [Fact]
    public void Format_ThingsOfDifferentKinds_AreNumbered() =>
        Assert.Equal("Index  Value\n    0  1\n    1  Node { Name = x, Keys = 2 }\n    2  3, 4", ValueFormatter.Format(new object[] { 1, new Node("x", 2), new[] { 3, 4 } }).Text);

    [Fact]
    public void Format_Groups_HaveTheirKeysAndItems() =>
        Assert.Equal("Key  Items\n  1  1, 3\n  0  2", ValueFormatter.Format(new[] { 1, 2, 3 }.GroupBy(n => n % 2)).Text);

    [Fact]
    public void Format_PropertyThatThrows_SaysSoInItsPlace() =>
        Assert.Equal("Good  Bad\n   1  InvalidOperationException: not now", ValueFormatter.Format(new[] { new Shy() }).Text);

    [Fact]
    public void Format_NestedTypeWithAFormOfItsOwn_IsShownInIt()
    {
        Formatter.Register<Sign>(_ => "<b>!</b>", "text/html");
        Assert.Equal([(MimeBundle.Html, "<b>!</b>"), (MimeBundle.PlainText, "Sign\n  Size  1")], Contents(ValueFormatter.Format(new Sign(1))));
        Assert.Contains("<td style=\"text-align:left\"><b>!</b></td>", ValueFormatter.Format(new[] { new { Sign = new Sign(1) } }).TextOf(MimeBundle.Html), StringComparison.Ordinal);
    }

    [Fact]
    public void Format_TypeThatPrefersTextToHtml_ShowsItsHtmlOnlyOutsideTables()
    {
        Formatter.SetPreferredMimeTypesFor(typeof(Poster), MimeBundle.PlainText, MimeBundle.Html);
        Formatter.Register<Poster>(_ => "<img>", MimeBundle.Html);
        Formatter.Register<Poster>(poster => poster.Title, MimeBundle.PlainText);
        var poster = new Poster("Sale");

        var table = ValueFormatter.Format(new { Poster = poster }).TextOf(MimeBundle.Html);

        Assert.Equal("<img>", ValueFormatter.Format(poster).TextOf(MimeBundle.Html));
        Assert.Contains(">Sale</td>", table, StringComparison.Ordinal);
    }

    [Fact]
    public void Format_PlainThingWithARegisteredForm_IsShownInItEverywhere()
    {
        Formatter.Register<Money>(money => $"{money.Cents / 100m} €");
        Formatter.Register<Colour>(colour => $"<i>{colour}</i>", "text/html");

        Assert.Equal([(MimeBundle.PlainText, "1.5 €")], Contents(ValueFormatter.Format(new Money(150))));
        Assert.Equal("Price  Colour\n1.5 €  Red", ValueFormatter.Format(new[] { new { Price = new Money(150), Colour = Colour.Red } }).Text);
        Assert.EndsWith(
            "<td style=\"text-align:left\">1.5 €</td><td style=\"text-align:left\"><i>Red</i></td></tr></tbody></table>",
            ValueFormatter.Format(new[] { new { Price = new Money(150), Colour = Colour.Red } }).TextOf(MimeBundle.Html), StringComparison.Ordinal);
        Assert.Equal("[ 1.5 €, 2 € ]", ValueFormatter.Format(new[] { new Money(150), new Money(200) }).Text);
        Assert.Contains("<td style=\"text-align:left\"><i>Red</i></td>", ValueFormatter.Format(new[] { Colour.Red }).TextOf(MimeBundle.Html), StringComparison.Ordinal);
    }

    [Fact]
    public void Format_EndlessSequence_IsCutOff()
    {
        static IEnumerable<Node> Endless()
        {
            for (var i = 0; ; i++)
                yield return new Node("n", i);
        }

        Assert.EndsWith("The first 50 rows.", ValueFormatter.Format(Endless()).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Format_Record_HasHtmlWithoutStyleAndText()
    {
        var bundle = ValueFormatter.Format(new Node("a", 1));
        Assert.Equal([MimeBundle.Html, MimeBundle.PlainText], bundle.Data.Keys);
        Assert.DoesNotContain("<style>", bundle.TextOf(MimeBundle.Html), StringComparison.Ordinal);
    }

    [Fact]
    public void Format_RegisteredType_HasEveryFormItAskedFor()
    {
        Formatter.SetPreferredMimeTypesFor(typeof(Drawing), "application/x+json", "text/html");
        Formatter.Register<Drawing>(_ => "{\"a\":1}", "application/x+json");
        Formatter.Register<Drawing>(_ => "<p>", "text/html");
        Formatter.Register<Drawing>(_ => "words", "text/plain");
        Assert.Equal(
            [("application/x+json", "{\"a\":1}"), ("text/html", "<p>"), ("text/plain", "words")],
            Contents(ValueFormatter.Format(new Drawing())));
    }

    [Fact]
    public void Format_FormAskedFor_IsThatFormAlone() =>
        Assert.Equal([("text/html", "<b>x</b>")], Contents(MimeBundle.From([new("text/html", "<b>x</b>")])));

    private static IEnumerable<(string, string)> Contents(MimeBundle bundle) =>
        bundle.Data.Select(pair => (pair.Key, MimeBundle.IsJson(pair.Key) ? pair.Value.ToJsonString() : pair.Value.GetValue<string>()));

    private sealed record Node(string Name, int Keys);

    private sealed record Drawing;

    private sealed record Money(int Cents);

    private enum Colour
    {
        Red,
    }

    private sealed class Empty;

    private sealed class Mute
    {
        public override string ToString() => throw new InvalidOperationException("no text");
    }

#pragma warning disable CA1051 // The point of it.
    private sealed class Spot
    {
        public double X = 0.5;

        public string Name { get; } = "a";
    }
#pragma warning restore CA1051

    private sealed record Poster(string Title);

    private sealed record Sign(int Size);

    private sealed class Shy
    {
        public int Good { get; } = 1;

        public string Bad => Good > 0 ? throw new InvalidOperationException("not now") : "";
    }
}
