using Fundamentals.Notebooks.Dependencies;

namespace Fundamentals.Notebooks.Tests.Dependencies;

public sealed class CellAnalyzerTests
{
    [Theory]
    [InlineData("var a = 1; int b, c;", "a b c")]
    [InlineData("var (a, (b, _)) = Pair();", "a b")]
    [InlineData("TryGet(out var a); if (value is int b) { var inner = b; }", "a b")]
    [InlineData("foreach (var item in items) { } for (var i = 0; ; ) { }", "")]
    [InlineData("record A(int X); enum B { One } delegate void C(); void D() { void Local() { } }", "A B C D")]
    [InlineData("  int Indented { get; set; } // var commented = 1;\nvar text = \"var quoted = 1;\";", "Indented text")]
    [InlineData("using var file = Open(); var a = 1;", "a file")]
    [InlineData("#!time\nvar a = 1;\nvar unfinished = ", "a unfinished")]
    public void Declares_AreTheTopLevelNames(string code, string expected) =>
        Assert.Equal(expected, string.Join(' ', Analyze(code).Declares.Select(declared => declared.Name).Order(StringComparer.Ordinal)));

    [Theory]
    [InlineData("sim.Run(); store?.Clear(); Make<Rule>(seed: limit)", "Make Rule limit sim store")]
    [InlineData("int Twice(int sim) { int store = sim; return store + other; }", "other")]
    [InlineData("void A() { int sim = 1; } sim.Run();", "sim")]
    [InlineData("items.Select(sim => sim.Now + offset)", "items offset")]
    [InlineData("from city in cities let sim = Make(city) select new { Name = sim }", "Make cities")]
    [InlineData("new Options { Seed = seed } with { Trace = trace }", "Options seed trace")]
    [InlineData("int own = 1; $\"{own} {other} text\"", "other")]
    [InlineData("[Timed] class A : Base { int count; int Next() => count; }", "Base Timed TimedAttribute")]
    [InlineData("void Show(int number) { } Show(1);", "Show")]
    public void Uses_LeaveOutLocalsAndMembers(string code, string expected) =>
        Assert.Equal(expected, string.Join(' ', Analyze(code).Uses));

    [Fact]
    public void AFunction_UsesTheVariablesOfItsOwnCell()
    {
        var next = Analyze("int count; int Next() => count += step;").Declares.Single(declared => declared.Name == "Next");

        Assert.Equal("function", next.Kind);
        Assert.Equal(["count", "step"], next.Uses);
    }

    [Fact]
    public void AnAlias_IsATypeThatUsesItsTarget()
    {
        var alias = Assert.Single(Analyze("using Carts = List<Cart>;\nShow(other);").Declares);

        Assert.Equal(("Carts", "type"), (alias.Name, alias.Kind));
        Assert.Equal(["Cart", "List"], alias.Uses);
    }

    [Theory]
    [InlineData("var a = 1;", true)]
    [InlineData("const int a = 1;", false)]
    [InlineData("class A { int count; const int Limit = 1; static int Zero => 0; }", false)]
    [InlineData("class A { static int count; }", true)]
    [InlineData("class A { class B { public static int Count { get; set; } } }", true)]
    [InlineData("namespace Shop { class A { static int count; } }", true)]
    [InlineData("enum A { One }", false)]
    public void HasState_IsTrueForVariablesAndStaticFields(string code, bool expected) =>
        Assert.Equal(expected, Assert.Single(Analyze(code).Declares).HasState);

    [Theory]
    [InlineData("#!import \"setup.csx\"", true)]
    [InlineData("#load \"setup.csx\"", true)]
    [InlineData("#r \"System.Net.Http.Json\"", true)]
    [InlineData("using static System.Math;", true)]
    [InlineData("namespace Shop { class Cart { } }", true)]
    [InlineData("static class More { public static int Twice(this int n) => 2 * n; }", true)]
    [InlineData("static class More { extension(int n) { public int Twice => 2 * n; } }", true)]
    [InlineData("using Polly;\n1", false)]
    [InlineData("using Ids = System.Collections.Generic.List<int>;", false)]
    [InlineData("#!time\n1", false)]
    [InlineData("var text = \"\"\"\n#!import \"a.csx\"\n\"\"\";", false)]
    public void IsGlobal_IsTrueIfLaterCellsNeedNotNameIt(string code, bool expected) =>
        Assert.Equal(expected, Analyze(code).IsGlobal);

    [Fact]
    public void Usings_AreTheImportedNamespaces() =>
        Assert.Equal(["Polly", "Polly.Retry"], Analyze("using Polly;\nusing Polly.Retry;\nusing var file = Open();").Usings);

    [Theory]
    [InlineData("CultureInfo.CurrentCulture = culture;", true)]
    [InlineData("System.Environment.ExitCode++;", true)]
    [InlineData("System.IO.File.WriteAllText(\"a\", \"b\");", true)]
    [InlineData("new StreamWriter(path)", true)]
    [InlineData("Formatter.Register<Cart>(cart => \"\");", true)]
    [InlineData("Registry.Names[key] = name;", true)]
    [InlineData("class Leader : Server { void OnStored(string from) => MatchIndex[from] = 1; }", false)]
    [InlineData("options.Seed = 1; counts[Key] = 2; Console.WriteLine(CultureInfo.CurrentCulture);", false)]
    public void HasSideEffects_IsTrueForStateOutsideVariables(string code, bool expected) =>
        Assert.Equal(expected, Analyze(code).HasSideEffects);

    [Fact]
    public void CodeThatIsTooDeep_RunsInOrderWithEverything() =>
        Assert.Same(CellAnalysis.Unknown, Analyze(new string('(', 600)));

    private static CellAnalysis Analyze(string code) => CellAnalyzer.Analyze(code, TestContext.Current.CancellationToken);
}
