using Fundamentals.Notebooks.Language.Editing;

namespace Fundamentals.Notebooks.Tests.Language;

/// <summary>Format Cell, and the quick fix for a missing using directive.</summary>
[Trait("Runs", "InCi")]
public sealed class CellFixTests
{
    private static readonly CellEditor Editor = CellEditor.In(Path.GetTempPath());

    [Theory]
    [InlineData("var n=1 ;\n  n+1", "var n = 1;\nn + 1")]
    [InlineData("if(true){\nF(1,2);\n}", "if (true)\n{\n    F(1, 2);\n}")]
    [InlineData("if(true){\r\nF();\r\n}", "if (true)\r\n{\r\n    F();\r\n}")]
    [InlineData("F( );\n#!time\nusing var s=Open();", "F();\n#!time\nusing var s = Open();")]
    [InlineData("var b = new B\n{\nX=1,\nY=2,\n};", "var b = new B\n{\n    X = 1,\n    Y = 2,\n};")]
    [InlineData("namespace N\n{\nclass C{}\n}", "namespace N\n{\n    class C { }\n}")]
    public void Format_UntidyCode_FixesItsSpacing(string code, string expected) => Assert.Equal(expected, Format(code));

    [Theory]
    [InlineData("")]
    [InlineData("#!import \"a.csx\"\n#!import \"b.csx\"")]
    [InlineData("#!import \"setup.csx\"\n#r \"nuget: A,1.0\"\n#:package B@1.0\nF();")]
    [InlineData("var sql = \"\"\"\n      a=1\n  \"\"\";")]
    [InlineData("var b = new B\n{\n    X = 1, Y = 2,\n};")]
    [InlineData("var b = new B(1)\n    { X = 1 };")]
    [InlineData("var all = from b in bars\n    select b;")]
    [InlineData("void F()\n{\n    sim.")]
    public void Format_DirectivesStringsWrappingAndUnfinishedCode_StayAsTheyAre(string code) =>
        Assert.Equal(code, Format(code));

    [Theory]
    [InlineData("var all = new ConcurrentDictionary<int, int>();", "System.Collections.Concurrent", 0)]
    [InlineData("// Times it.\nStopwatch.StartNew()", "System.Diagnostics", 0)]
    [InlineData("new[] { 1 }.ToImmutableList()", "System.Collections.Immutable", 0)]
    [InlineData("class C { [JsonIgnore] public int N => 1; }", "System.Text.Json.Serialization", 0)]
    [InlineData("#r \"System.Net.Http.Json\"\nBigInteger.One", "System.Numerics", 1)]
    [InlineData("var n = 1;\r\n#!time\r\nusing var s = new MemoryStream();\r\nBigInteger.One", "System.Numerics", 2)]
    public void FindUsings_AtAnUnknownName_MakesTheCellCompile(string code, string space, int line)
    {
        var fix = Assert.Single(FindUsings(code));

        Assert.Equal(new UsingFix($"using {space};", line), fix);
        var lines = code.Split('\n').ToList();
        lines.Insert(fix.Line, fix.Directive);
        Assert.Empty(Editor.Diagnose([], string.Join('\n', lines)));
    }

    [Theory]
    [InlineData("new Misspelled()")]
    [InlineData("new ConcurrentDictionary<int>()")]
    [InlineData("1.ToImmutableList()")]
    [InlineData("\"text\".Stopwatch")]
    public void FindUsings_WhereNoneWouldHelp_OffersNothing(string code) => Assert.Empty(FindUsings(code));

    private static IReadOnlyList<UsingFix> FindUsings(string code) =>
        Editor.FindUsings([], code, Editor.Diagnose([], code)[0].From);

    private static string Format(string code) => CellFormatter.Format(code).Reverse()
        .Aggregate(code, (text, edit) => text[..edit.From] + edit.Text + text[edit.To..]);
}
