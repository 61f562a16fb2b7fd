using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;
using Fundamentals.Notebooks.Tests.Session;

namespace Fundamentals.Notebooks.Tests.Rewriting;

public sealed class LineProbesTests : IDisposable
{
    private const string ObserveF = """

        var seen = new List<string>();
        var observe = (Func<Action<(string, string, int Line, string Code, int), string, object>, IDisposable>)
            AppContext.GetData("Notebook.ObserveLines");
        using (observe((at, name, value) => seen.Add(name is null ? $"{at.Line} {at.Code}" : $"{name}={value}")))
            F();
        string.Join(" | ", seen)
        """;

    private readonly SessionUnderTest _session = new();

    [Theory]
    [InlineData("var a = 1; // why\n a++;", "1 var a = 1; | a=1 | 2 a++; | a=2")]
    [InlineData("var (a, _) =\n (1, /* two */ 2);", "1 var (a, _) = (1, 2); | a=1")]
    [InlineData("if (No) if (No) return; else F();", "1 if (No) | =False")]
    [InlineData("if (!No) if (No) F(); else return;", "1 if (!No) | =True | 1 if (No) | =False | 1 return;")]
    [InlineData("if ((object)1 is not int n) return; n++;", "1 if ((object)1 is not int n) | =False | 1 n++; | n=2")]
    [InlineData("""if (No && int.TryParse("1", out var n)) F();""", """1 if (No && int.TryParse("1", out var n)) | =False""")]
    [InlineData("""int.TryParse("7", out var n);""", """1 int.TryParse("7", out var n); | n=7""")]
    [InlineData("""foreach (var c in "ab") { }""", """1 foreach (var c in "ab") | c=a | c=b""")]
    [InlineData("switch (No) { case false: break; }", "1 switch (No) | 1 case false: | 1 break;")]
    [InlineData("try { throw null; } catch { }", "1 throw null; | 1 catch")]
    [InlineData("Span<int> s = [1]; ref var r = ref s[0];", "1 Span<int> s = [1]; | 1 ref var r = ref s[0];")]
    [InlineData("if (true) return;", "1 if (true) | =True | 1 return;")]
    [InlineData("for (var i = 0; i < 9; i++) i++;", "1 for (var i = 0; i < 9; i++)")]
    [InlineData("""all: foreach (var c in "ab") break all;""", """1 foreach (var c in "ab") | c=a | 1 break all;""")]
    [InlineData("""up: foreach (var c in "a") continue up;""", """1 foreach (var c in "a") | c=a | 1 continue up;""")]
    [InlineData("all: switch (No) { default: break all; }", "1 switch (No) | 1 default: | 1 break all;")]
    [InlineData("all: while (!No) { G(1); break all; }", "1 while (!No) | 1 G(1); | 1 break all;")]
    [InlineData("dynamic d = null;", "1 dynamic d = null; | d=")]
    [InlineData("""foreach (var c in "a") if (true) { }""", """1 foreach (var c in "a") | c=a | 1 if (true) | =True""")]
    [InlineData("Unreadable = 1;", "1 Unreadable = 1;")]
    [InlineData("unsafe { int* p = null; }", "1 unsafe | 1 int* p = null;")]
    public async Task ObserveLines_OfAFunction_ReportsWhatRanWithoutAWarning(string body, string expected)
    {
        var members = "bool No => false; int Unreadable { get => throw null; set { } } void G(int Unreadable) { }";

        var outputs = await _session.RunAsync($"{members} void F() {{ {body} }}{ObserveF}");

        Assert.Equal(expected, Assert.IsType<ResultOutput>(Assert.Single(outputs)).Data.Text);
    }

    [Fact]
    public async Task ObserveLines_CodeOnAnotherThread_IsNotReported()
    {
        var seen = await _session.ValueAsync(
            "void Other() { var hidden = 1; } void F() { var t = new System.Threading.Thread(Other); t.Start(); t.Join(); }"
            + ObserveF);

        Assert.Contains("t.Join();", seen);
        Assert.DoesNotContain("hidden", seen);
    }

    [Theory]
    [InlineData("void F() { return; F(); }", "CS0162")]
    [InlineData("void F(bool b) { if (b); }", "CS0642")]
    [InlineData("void F(int n) { var reference = __makeref(n); }", ScriptChain.RewritingWarning)]
    public async Task Run_DoubtfulCode_Warns(string code, string warning) =>
        Assert.Contains(warning, Assert.IsType<StreamOutput>(Assert.Single(await _session.RunAsync(code))).Text);

    [Theory]
    [InlineData("""$"{await Task.FromResult(1),3:D2}" """)]
    [InlineData("""$"{Enumerable.Range(0, 2).Sum(),3:D2}" """)]
    public async Task Run_ACheckInAnInterpolation_KeepsTheCellsOtherChecks(string text)
    {
        var outputs = await _session.RunAsync($"int Deeper(int n) => Deeper(n + 1) + 1; {text}");

        Assert.Equal(" 01", Assert.IsType<ResultOutput>(Assert.Single(outputs)).Data.Text);
        Assert.Equal(nameof(InsufficientExecutionStackException), (await _session.ErrorAsync("Deeper(0)")).Name);
    }

    public void Dispose() => _session.Dispose();
}
