using System.Text.Json.Nodes;
using Fundamentals.Notebooks.Dependencies;
using Fundamentals.Notebooks.Documents;
using Fundamentals.Notebooks.Tests.Documents;

namespace Fundamentals.Notebooks.Tests.Dependencies;

public sealed class MutationRecordTests
{
    [Fact]
    public async Task ARun_RecordsWhichCellsMutateWhich()
    {
        var notebook = await RunAsync(
            ("list", "var items = new List<int> { 1 };"),
            ("alias", "var holder = new { Items = items };"),
            ("closure", "Func<int> Make() { var n = 0; return () => ++n; } var next = Make();"),
            ("values", "var bytes = new byte[3]; var pair = (Name: \"a\", Zero: 0.0); var error = new IOException();"),
            ("read", "items.Sum() + holder.Items.Count + bytes[0] + pair.Name"),
            ("add", "holder.Items.Add(2);"),
            ("call", "next()"),
            ("element", "bytes[1] = 1;"),
            ("field", "pair.Zero = -0.0;"),
            ("same", "pair.Name = \"a\";"));

        Assert.Equal(
            ["add: list alias", "call: closure", "element: values", "field: values"],
            MutationRecord.Read(notebook)!.Select(cell => $"{cell.Key}: {string.Join(' ', cell)}"));
    }

    [Theory]
    [InlineData("class Ids { public static int Next; }")]
    [InlineData("var handle = new Microsoft.Win32.SafeHandles.SafeFileHandle(1, ownsHandle: false);")]
    [InlineData("var pending = new System.Threading.SemaphoreSlim(0).WaitAsync(TimeSpan.FromHours(1));")]
    [InlineData("var many = new object[4_000_000];")]
    public async Task StateThatCannotBeRead_CountsAsMutated(string code) =>
        Assert.Equal(["owner"], MutationRecord.Read(await RunAsync(("owner", code), ("later", "1")))!["later"]);

    [Fact]
    public async Task TheCacheOfAnImmutableObject_IsNoMutation()
    {
        const string Owner = """
            [System.ComponentModel.ImmutableObject(true)] class Snapshot { public List<int> Cache = []; }
            var snapshot = new Snapshot();
            """;

        Assert.Empty(MutationRecord.Read(await RunAsync(("owner", Owner), ("later", "snapshot.Cache.Add(1);")))!);
    }

    [Fact]
    public async Task ARecord_IsIgnoredOnceTheCodeChanges()
    {
        var notebook = await RunAsync(("one", "1"));

        Assert.Empty(MutationRecord.Read(notebook)!);
        Assert.Null(MutationRecord.Read(notebook.WithCells([notebook.Cells[0].WithSource("2")])));
    }

    [Theory]
    [InlineData("version", "2")]
    [InlineData("cells", "[]")]
    [InlineData("cells", "{\"one\": 7}")]
    public async Task ARecord_ThatIsNewerOrDamaged_IsIgnored(string field, string json)
    {
        var notebook = await RunAsync(("one", "1"));
        var record = notebook.Metadata["mutations"]!.DeepClone();
        record[field] = JsonNode.Parse(json);

        Assert.Null(MutationRecord.Read(notebook.WithMetadata("mutations", record)));
    }

    private static async Task<NotebookDocument> RunAsync(params (string Id, string Code)[] cells)
    {
        var notebook = TestNotebook.Parse([.. cells.Select(cell =>
        {
            var json = TestNotebook.Code(cell.Code);
            json["id"] = cell.Id;
            return json;
        })]);
        var run = await NotebookRunner.RunAsync(notebook, new() { RecordsMutations = true }, TestContext.Current.CancellationToken);
        Assert.Null(run.Failure);
        return run.Document;
    }
}
