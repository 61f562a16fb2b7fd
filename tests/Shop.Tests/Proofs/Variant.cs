using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Shop.Tests.Proofs;

/// <summary>The shop's source with some edits, as a learner might leave it.</summary>
internal sealed record Variant(IReadOnlyDictionary<string, string> Files)
{
    private const string Usings = """
        global using System; global using System.Collections.Generic; global using System.Linq;
        global using System.Net.Http; global using System.Net.Http.Json; global using System.Threading;
        global using System.Threading.Tasks; global using Microsoft.AspNetCore.Builder;
        global using Microsoft.AspNetCore.Http; global using Microsoft.AspNetCore.Routing;
        global using Microsoft.Extensions.Configuration; global using Microsoft.Extensions.DependencyInjection;
        global using Microsoft.Extensions.Hosting; global using Microsoft.Extensions.Logging;
        global using System.Collections.Concurrent; global using System.Data; global using System.Diagnostics;
        global using Microsoft.EntityFrameworkCore; global using Microsoft.Extensions.Http.Resilience;
        [assembly: System.Reflection.AssemblyVersion("1.0.0.0")]
        """;

    private static readonly string Name = typeof(Telemetry).Assembly.GetName().Name!;

    private static readonly MetadataReference[] References =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => !Path.GetFileName(path).StartsWith("Shop.", StringComparison.Ordinal))
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    private static readonly Dictionary<string, string> Repairs = Read("Repaired");

    public static Variant Broken { get; } = new(Read("Shop"));

    public static Variant Repaired { get; } = Broken.WithRepaired([.. Repairs.Keys]);

    public static string PathOf(string name) =>
        Path.GetFullPath(Path.Combine("../../../src/Shop", name), AppContext.BaseDirectory);

    public Variant WithRepaired(params string[] files) => files.Aggregate(this, (shop, file) => shop.With(file, Repairs[file]));

    public Variant WithBroken(params string[] files) => files.Aggregate(this, (shop, file) => shop.With(file, Broken.Files[file]));

    /// <summary>Adds types to the shop's namespace.</summary>
    public Variant Add(string code) => With($"Added{Files.Count}.cs", $"namespace Shop;\n{code}");

    /// <summary>Replaces a text that occurs once in the file.</summary>
    public Variant Edit(string file, string text, string replacement)
    {
        var parts = Files[file].Split(text);
        Assert.True(parts.Length == 2, $"{file} should contain this once: {text}");
        return With(file, string.Join(replacement, parts));
    }

    /// <summary>Replaces everything from the start of one text to the end of another.</summary>
    public Variant Edit(string file, string first, string last, string replacement)
    {
        var start = Files[file].IndexOf(first, StringComparison.Ordinal);
        var end = start < 0 ? -1 : Files[file].IndexOf(last, start, StringComparison.Ordinal);
        Assert.True(end >= 0, $"{file} should contain: {first} ... {last}");
        return Edit(file, Files[file][start..(end + last.Length)], replacement);
    }

    public ShopBuild Build(string database)
    {
        var trees = Files.Select(file => CSharpSyntaxTree.ParseText(file.Value, path: file.Key))
            .Append(CSharpSyntaxTree.ParseText(Usings));
        using var image = new MemoryStream();
        var result = CSharpCompilation.Create(Name, trees, References).Emit(image);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error)));
        return ShopBuild.Load(context => context.LoadFromStream(new MemoryStream(image.ToArray())), database);
    }

    private static Dictionary<string, string> Read(string folder) => Directory
        .GetFiles(PathOf(folder), "*.cs", SearchOption.AllDirectories)
        .ToDictionary(path => Path.GetFileName(path), File.ReadAllText);

    private Variant With(string file, string text) => new(new Dictionary<string, string>(Files) { [file] = text });
}
