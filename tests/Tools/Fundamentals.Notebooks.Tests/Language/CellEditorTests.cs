using Fundamentals.Notebooks.Language.Editing;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Tests.Language;

/// <summary>In the code of these tests, § marks the caret.</summary>
[Trait("Runs", "InCi")]
public sealed class CellEditorTests
{
    private const string Shop = """
        /// <summary>What a <see cref="Customer"/> bought.</summary>
        record Order(int Id, decimal Total)
        {
            public static Order Empty => new(0, 0);
            public string Note { get; init; }
            private int Secret => 1;
            [System.ComponentModel.EditorBrowsable(System.ComponentModel.EditorBrowsableState.Never)]
            public int Former => 1;
        }
        var order = new Order(1, 20m);
        var orders = new List<Order> { order };
        class Courier { protected int Parcels; private int Pay; }
        static class Orders { public static int Weigh(this Order order) => 1; }
        int Ship(Order parcel, int days = 2) => days;
        """;

    private readonly CellEditor _editor = Create(Path.GetTempPath());

    [Theory]
    [InlineData("ord§", "order orders", "Ship")]
    [InlineData("§", "order Ship Console foreach", "Finalize Submission_1")]
    [InlineData("order.§", "Id Total Note ToString Weigh", "Empty Secret Former order")]
    [InlineData("order.T§\nvar next = 1;", "Total ToString", "Id")]
    [InlineData("void F() {\n    order.§\n    var next = 1;\n}", "Total", "order")]
    [InlineData("order?.§", "Total", "Empty")]
    [InlineData("DateTime? day = null; day?.§", "Year", "HasValue")]
    [InlineData("Order.§", "Empty", "Total")]
    [InlineData("orders.§", "Add Where Sum", "Trim AsSpan")]
    [InlineData("orders.Where(each => each.§)", "Total", "Add")]
    [InlineData("orders.Select(each => ea§", "each", "order")]
    [InlineData("new[] { 1 }.§", "Length Sum AsSpan BinarySearch", "Weigh")]
    [InlineData("void F<T>(T items) where T : IEnumerable<int> { items.§ }", "Sum", "Weigh")]
    [InlineData("class Cyclist : Courier { int F() => P§ }", "Parcels", "Pay")]
    [InlineData("foreach (var (key, kept) in orders) { if (key is int known) k§ }", "key kept known", "order")]
    [InlineData("await ord§", "order", "Ship")]
    [InlineData("$\"{order.§}\"", "Total", "order")]
    [InlineData("using System.§", "Text", "order")]
    [InlineData("using System.Text.Json;\nJ§", "JsonSerializer", "order")]
    [InlineData("var copy = order with { Id = 2, § }", "Note Total", "Id order")]
    [InlineData("Ship(order, d§)", "days: decimal", "order")]
    [InlineData("int F(int depth) { return d§ }\nint G(int distance) => 0;", "depth", "distance")]
    [InlineData("#!time\nusing var stream = new MemoryStream();\nstream.§", "Length", "order")]
    [InlineData("namespace Depot { class Van { int Load; int F() => L§ } }", "Load", "order")]
    [InlineData("static class E { extension(Order o) { public bool IsFree => true; } }\norder.§",
        "IsFree", "get_IsFree")]
    public void Complete_AtTheCaret_OffersWhatFitsThere(string code, string offered, string notOffered)
    {
        var labels = Labels([Shop], code);

        Assert.All(offered.Split(' '), label => Assert.Contains(label, labels, StringComparer.Ordinal));
        Assert.All(notOffered.Split(' '), label => Assert.DoesNotContain(label, labels, StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("// ord§")]
    [InlineData("/* order.§ */")]
    [InlineData("\"order.§\"")]
    [InlineData("$\"{1} ord§\"")]
    [InlineData("var ord§")]
    [InlineData("void F(int ord§) { }")]
    [InlineData("12§")]
    [InlineData("#!ti§")]
    [InlineData("unknown.§")]
    public void Complete_WhereNoNameFits_OffersNothing(string code) => Assert.Empty(Labels([Shop], code));

    [Fact]
    public void Complete_AfterADirectiveAndRewrittenCode_ReplacesTheTypedWord()
    {
        const string Code = "#!time\nusing var stream = new MemoryStream(); stream.Len";

        var found = _editor.Complete([], Code, Code.Length)!;

        Assert.Equal("Len", Code[found.From..]);
        Assert.Equal([new Suggestion("Length", "property")], found.Items);
    }

    [Fact]
    public void Complete_AfterCellsAboveChange_SeesOnlyTheirCurrentText()
    {
        Assert.Equal(["zebra", "zone"], VariablesBelow("var zebra = 1;", "var zone = 2;"));
        Assert.Equal(["zebra"], VariablesBelow("var zebra = 1;"));
        Assert.Equal(["zinc", "zone"], VariablesBelow("var zinc = 1;", "var zone = 2;"));
        Assert.Empty(VariablesBelow());

        List<string> VariablesBelow(params string[] above) => Labels(above, "z§").FindAll(label => label[0] == 'z');
    }

    [Fact]
    public void Diagnose_BelowBrokenCells_KnowsTheirNamesAndNotTheirErrors() => Assert.Empty(_editor.Diagnose(
        ["using Nowhere;\nvar count = 1; class Open {", "#!nonsense", "#!import \"missing.csx\"", ""], "count + 1"));

    [Fact]
    public void Prepare_ForThreeCells_TakesThreeStepsAndThenOnlyThoseAfterAnEdit()
    {
        bool[] Steps(int count, params string[] above) =>
            [.. Enumerable.Range(0, count).Select(_ => _editor.Prepare(above))];

        Assert.Equal([false, false, true, true], Steps(4, "1", "2", "3"));
        Assert.Equal([true], Steps(1, "1", "2"));
        Assert.Equal([false, true], Steps(2, "1", "edited", "3"));
    }

    [Fact]
    public void Prepare_ForDiagnostics_TakesAnotherStepPerCell()
    {
        string[] above = ["var point = new { X = 1 };", "missing + 1"];

        var steps = Enumerable.Range(0, 4).Select(_ => _editor.Prepare(above, forDiagnostics: true)).ToList();

        Assert.Equal([false, false, false, true], steps);
        Assert.Empty(_editor.Diagnose(above, "point = new { X = 2 };"));
    }

    [Theory]
    [InlineData("order.Total")]
    [InlineData("")]
    [InlineData("var order = \"declared again\"; order.Length")]
    [InlineData("using var stream = new MemoryStream();\nawait (Task.Delay(1));")]
    [InlineData("namespace Depot;\nclass Van { }")]
    [InlineData("static class E { public static int Twice(this int n) => 2 * n; }\n1.Twice()")]
    [InlineData("static class E { extension(Order o) { public bool IsFree => true; } }\norder.IsFree")]
    [InlineData("Span<int> numbers = stackalloc int[2];\nref var first = ref numbers[0];\nfirst + 1")]
    [InlineData("#!time\nvar unused = 1;\n#!who\nunused")]
    public void Diagnose_CodeThatASessionAccepts_FindsNothing(string code) =>
        Assert.Empty(_editor.Diagnose([Shop], code));

    [Theory]
    [InlineData("order.Totl", "error CS1061 Totl")]
    [InlineData("#!time\nusing var stream = new MemoryStream(); missing.Add(1);", "error CS0103 missing")]
    [InlineData("namespace Depot { class Van { Wheel wheel; } }", "error CS0246 Wheel")]
    [InlineData("namespace System.Mine { }", "error CS0101 System")]
    [InlineData("int F() { return 1; Ship(order); }", "warning CS0162 Ship")]
    [InlineData("1;\n#!tiem\n2", "error  #!tiem")]
    [InlineData("var next = 1\nnext", "error CS1002 ")]
    public void Diagnose_AMistake_UnderlinesIt(string code, string expected)
    {
        var found = _editor.Diagnose([Shop], code)[0];

        Assert.Equal(expected, $"{found.Severity} {found.Id} {code[found.From..found.To]}");
    }

    [Theory]
    [InlineData("or§der.Total", "order", "Order order")]
    [InlineData("order.Total§", "Total", "decimal Order.Total")]
    [InlineData("order.Total§\nvar next = 1;", "Total", "decimal Order.Total")]
    [InlineData("§Ship(order)", "Ship", "int Ship(Order parcel, int days = 2)")]
    [InlineData("Ship§", "Ship", "int Ship(Order parcel, int days = 2)")]
    [InlineData("v§ar copy = orders;", "var", "class List<Order>")]
    [InlineData("#!time\nusing var str§eam = new MemoryStream();", "stream", "MemoryStream stream")]
    [InlineData("orders.Select(ea§ch => 1)", "each", "Order each")]
    [InlineData("new Or§der(1, 2)", "Order", "Order.Order(int Id, decimal Total)")]
    public void Hover_OverAName_ShowsItsDeclaration(string code, string word, string signature)
    {
        var found = Ask(_editor.Hover, [Shop], code)!;

        Assert.Equal((word, signature), (WithoutCaret(code)[found.From..found.To], found.Symbol.Signature));
    }

    [Theory]
    [InlineData("unkn§own")]
    [InlineData("// or§der")]
    [InlineData("1 +§ 2")]
    public void Hover_OverNoKnownName_ShowsNothing(string code) => Assert.Null(Ask(_editor.Hover, [Shop], code));

    [Theory]
    [InlineData("orders.Fir§st()", "M:System.Linq.Enumerable.First``1(System.Collections.Generic.IEnumerable{``0})")]
    [InlineData("orders.Cl§ear()", "M:System.Collections.Generic.List`1.Clear")]
    [InlineData("order.ToS§tring()", "M:System.Object.ToString")]
    public void Hover_OverAMember_IdentifiesItsDocumentation(string code, string id) =>
        Assert.Equal(id, Ask(_editor.Hover, [Shop], code)!.Symbol.DocumentationIds[0]);

    [Fact]
    public void Signatures_OfALibraryWithAnXmlFile_HaveItsDocCommentsAsPlainText()
    {
        var overload = Ask(_editor.Signatures, [], "new List<int>().AddRange(§")!.Overloads[0];

        Assert.EndsWith("to the end of the List.", overload.Summary);
        Assert.Contains("whose elements should be added", overload.Parameter!.Summary);
    }

    [Fact]
    public void Hover_OverACellsOwnType_ShowsItsDocComment() =>
        Assert.Equal("What a Customer bought.", Ask(_editor.Hover, [Shop], "Or§der.Empty")!.Symbol.Summary);

    [Theory]
    [InlineData("Or§der.Empty", "Defined in this notebook.")]
    [InlineData("Console.Cle§ar()", "From the library System.Console.")]
    [InlineData("int Twice(int count) => 2 * co§unt;", null)]
    public void Hover_OverAName_SaysWhereItIsFrom(string code, string? origin) =>
        Assert.Equal(origin, Ask(_editor.Hover, [Shop], code)!.Origin);

    [Theory]
    [InlineData("Ship(§", "int Ship(Order [parcel], int days = 2)")]
    [InlineData("Ship(order, §)", "int Ship(Order parcel, int [days] = 2)")]
    [InlineData("Ship(days: §)", "int Ship(Order parcel, int [days] = 2)")]
    [InlineData("Ship(new Order(1, §))", "Order.Order(int Id, decimal [Total])")]
    [InlineData("Math.Max(1.5, 2§.5)", "double Math.Max(double val1, double [val2])")]
    public void Signatures_InACall_MarksTheParameterOfTheBestOverload(string code, string expected)
    {
        var (signature, _, _, parameter) = Ask(_editor.Signatures, [Shop], code)!.Overloads[0];

        Assert.Equal(expected, signature.Insert(parameter!.To, "]").Insert(parameter.From, "["));
    }

    [Fact]
    public void Signatures_AfterTheCall_ShowsNothing() => Assert.Null(Ask(_editor.Signatures, [Shop], "Ship(order)§"));

    [Fact]
    public void Queries_AtEveryStageOfTyping_StayWithinTheCode()
    {
        const string Code =
            "#!time\nusing var s = new MemoryStream();\nnamespace N { class C { } }\nShip(order with { Id = 2 })?.A[$\"{s}\"]";
        for (var length = 0; length <= Code.Length; length += 2)
        {
            var typed = Code[..length];
            Assert.All(_editor.Diagnose([Shop], typed), found => Assert.InRange(found.To, found.From, length));
            Assert.InRange(_editor.Complete([Shop], typed, length)?.From ?? 0, 0, length);
            Assert.InRange(_editor.Hover([Shop], typed, length)?.To ?? 0, 0, length);
            Assert.InRange(_editor.Signatures([Shop], typed, length)?.From ?? 0, 0, length);
        }
    }

    private static CellEditor Create(string folder)
    {
        var loadContext = new SessionLoadContext();
        var references = new DirectiveResolver(folder, loadContext);
        var chain = new ScriptChain(references, new CellSourceResolver(folder), loadContext);
        return new CellEditor(references, chain.Options(scriptClassName: null));
    }

    private static string WithoutCaret(string code) => code.Replace("§", "", StringComparison.Ordinal);

    private static T Ask<T>(Func<IReadOnlyList<string>, string, int, T> query, string[] above, string code) =>
        query(above, WithoutCaret(code), code.IndexOf('§', StringComparison.Ordinal));

    private List<string> Labels(string[] above, string code)
    {
        var found = _editor.Complete(above, WithoutCaret(code), code.IndexOf('§', StringComparison.Ordinal));
        return [.. (found?.Items ?? []).Select(item => item.Label).Order(StringComparer.Ordinal)];
    }
}
