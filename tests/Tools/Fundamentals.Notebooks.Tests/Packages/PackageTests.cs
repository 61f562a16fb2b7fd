using System.Collections.Concurrent;
using System.IO.Compression;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Session;
using Fundamentals.Notebooks.Tests.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.DotNet.Interactive;

namespace Fundamentals.Notebooks.Tests.Packages;

/// <summary>Packages from a folder that a NuGet.config beside the notebook names: no network, and a cache of its own.</summary>
[Trait("Runs", "InCi")]
public sealed class PackageTests : IDisposable
{
    private static readonly ConcurrentDictionary<string, byte[]> Compiled = [];

    private readonly TemporaryFolder _folder = new();
    private readonly SessionUnderTest _session;

    public PackageTests()
    {
        _folder.Write("NuGet.config", $"""
            <configuration>
              <config><add key="globalPackagesFolder" value="{_folder["cache"]}" /></config>
              <packageSources><clear /><add key="here" value="{_folder["feed"]}" /></packageSources>
            </configuration>
            """);
        _session = new SessionUnderTest(new SessionOptions { WorkingDirectory = _folder[""] });
        Pack("Greeting", "1.0.0", "public static class Greeting { public static string Text => \"one\"; }");
        Pack("Greeting", "1.2.0", "public static class Greeting { public static string Text => \"one two\"; }");
        Pack("Greeting", "2.0.0", "public static class Greeting { public static string Text => \"two\"; }");
        Pack("Caller", "1.0.0", "public static class Caller { public static int One => 1; }", "<dependency id=\"Greeting\" version=\"[1.0.0]\" />");
    }

    [Theory]
    [InlineData("#r \"nuget:Greeting,1.*\"\nGreeting.Text", "one two")]
    [InlineData("#:package Greeting@2.0.0\nGreeting.Text", "two")]
    [InlineData("#r \"nuget: Caller, 1.0.0\"\nGreeting.Text + Caller.One", "one1")]
    public async Task Package_AskedFor_IsThereWithWhatItNeedsAndStays(string code, string value)
    {
        Assert.Equal(value, await _session.ValueAsync(code));
        Assert.Equal(value, await _session.ValueAsync(code.Split('\n')[1]));
    }

    [Theory]
    [InlineData("#r \"nuget: Microsoft.AspNetCore.App\"\nusing Microsoft.AspNetCore.Http;")]
    [InlineData("#:sdk Microsoft.NET.Sdk.Web")]
    [InlineData("#r \"nuget: Website, 1.0.0\"\nusing Microsoft.AspNetCore.Http;")]
    [Trait("Runs", "InFull")]
    public async Task SharedFramework_AskedForByNameSdkOrPackage_BringsItsTypes(string code)
    {
        Pack("Website", "1.0.0", "public static class Website { }", frameworks: "<frameworkReferences><group targetFramework=\"net11.0\"><frameworkReference name=\"Microsoft.AspNetCore.App\" /></group></frameworkReferences>");
        await _session.ValueAsync(code);
        Assert.Equal("/a", await _session.ValueAsync("new DefaultHttpContext { Request = { Path = \"/a\" } }.Request.Path.Value"));
    }

    [Fact]
    public async Task SharedFramework_NotInstalled_SaysSoInALine() => Assert.StartsWith(
        $"Microsoft.WindowsDesktop.App {Environment.Version.Major}.{Environment.Version.Minor} is a part of .NET that is not installed here: ",
        (await _session.ErrorAsync("#r \"nuget: Microsoft.WindowsDesktop.App\"")).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("var s = \"\"\"\n#r \"nuget: Greeting, 1.0.0\"\n\"\"\"; s", "#r \"nuget: Greeting, 1.0.0\"")]
    [InlineData("var s = \"\"\"\n#i \"nuget: nowhere\"\n\"\"\"; s", "#i \"nuget: nowhere\"")]
    public async Task Package_InARawString_IsText(string code, string value)
    {
        Assert.Equal(value, await _session.ValueAsync(code));
        Assert.StartsWith("CS0103", (await _session.ErrorAsync("Greeting.Text")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Package_ThereAlready_IsNotRestoredAgain()
    {
        var first = await _session.RunAsync("#r \"nuget: Greeting, 1.0.0\"");
        Assert.Equal(["Restoring Greeting 1.0.0 …", "Restored Greeting 1.0.0."], first.Cast<DisplayOutput>().Select(output => output.Data.Text));
        Assert.Empty(await _session.RunAsync("#r \"nuget: Greeting, 1.0.0\"\n#:package Greeting@1.0.0"));
        var error = await _session.ErrorAsync("\n#r \"nuget: Greeting, 2.0.0\"");
        Assert.Equal("Greeting 1.0.0 is already loaded. To use 2.0.0, restart the kernel first.", error.Message);
        Assert.Equal(2, error.Line);
    }

    [Theory]
    [InlineData("\n#r \"nuget: Nowhere, 1.0.0\"", "NU1101: Unable to find package Nowhere.")]
    [InlineData("\n#:package Greeting@7.0.0", "NU1102: Unable to find package Greeting with version (>= 7.0.0)")]
    [Trait("Runs", "InFull")]
    public async Task Package_ThatCannotBeHad_IsAnErrorThatSaysWhy(string code, string message)
    {
        var error = await _session.ErrorAsync(code);
        Assert.Equal(("DirectiveError", 2), (error.Name, error.Line));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Package_ThatConflictsWithAnother_IsAnErrorAndLeavesTheSession()
    {
        Assert.Contains("NU1608", (await _session.ErrorAsync("#r \"nuget: Caller, 1.0.0\"\n#r \"nuget: Greeting, 2.0.0\"")).Message, StringComparison.Ordinal);
        Assert.Equal("one", await _session.ValueAsync("#r \"nuget: Greeting, 1.0.0\"\nGreeting.Text"));
    }

    [Theory]
    [InlineData("#r \"nuget:\"")]
    [InlineData("#r \"nuget: Greeting 1.0.0\"")]
    [InlineData("#r \"nuget: Greeting, 1.0.0, extra\"")]
    public async Task Package_AskedForInTheWrongWay_IsAnErrorThatSaysHow(string code) =>
        Assert.EndsWith("names no package: #r \"nuget: Name, Version\" does, or #r \"nuget: Name\" for the newest.", (await _session.ErrorAsync(code)).Message, StringComparison.Ordinal);

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Package_RestoredBefore_CanBeHadWithoutANetwork()
    {
        await _session.ValueAsync("#r \"nuget: Caller, 1.0.0\"");
        _folder.Write("NuGet.config", _folder.Read("NuGet.config").Replace(_folder["feed"], "http://127.0.0.1:9/nowhere/index.json\" allowInsecureConnections=\"true", StringComparison.Ordinal));
        using var offline = new SessionUnderTest(new SessionOptions { WorkingDirectory = _folder[""] });

        Assert.Equal("one1", await offline.ValueAsync("#r \"nuget: Caller, 1.*\"\nGreeting.Text + Caller.One"));
        Assert.Contains("127.0.0.1:9", (await offline.ErrorAsync("#r \"nuget: Nowhere, 1.0.0\"")).Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Package_WhereAnotherProjectsSdkIsAskedFor_IsRestoredAllTheSame()
    {
        _folder.Write("global.json", """{ "sdk": { "version": "99.9.900", "rollForward": "disable" } }""");

        Assert.Equal("one", await _session.ValueAsync("#r \"nuget: Greeting, 1.0.0\"\nGreeting.Text"));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Package_WithANativeLibrary_FindsIt()
    {
        var library = Path.Combine(Path.GetDirectoryName(typeof(object).Assembly.Location)!, OperatingSystem.IsWindows() ? "System.IO.Compression.Native.dll"
            : OperatingSystem.IsMacOS() ? "libSystem.IO.Compression.Native.dylib" : "libSystem.IO.Compression.Native.so");
        Pack(
            "Native", "1.0.0",
            "public static class Crc { [System.Runtime.InteropServices.DllImport(\"greenwood\", EntryPoint = \"CompressionNative_Crc32\")] public static extern uint Of(uint crc, byte[] bytes, int length); }",
            file: ($"runtimes/{System.Runtime.InteropServices.RuntimeInformation.RuntimeIdentifier}/native/libgreenwood{Path.GetExtension(library)}", File.ReadAllBytes(library)));

        // The check value of CRC-32: of the digits 1 to 9 it is CBF43926.
        Assert.Equal("CBF43926", await _session.ValueAsync("#r \"nuget: Native, 1.0.0\"\nCrc.Of(0, Encoding.ASCII.GetBytes(\"123456789\"), 9).ToString(\"X\")"));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Package_FromASourceOfTheNotebook_IsFound()
    {
        _folder.Write("NuGet.config", _folder.Read("NuGet.config").Replace(_folder["feed"], _folder["cache"], StringComparison.Ordinal));
        Directory.CreateDirectory(_folder["cache"]);
        Assert.Contains("NU1101", (await _session.ErrorAsync("#r \"nuget: Greeting\"")).Message, StringComparison.Ordinal);
        Assert.Equal("two", await _session.ValueAsync("#i \"nuget:feed\"\n#r \"nuget: Greeting\"\nGreeting.Text"));
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Package_WithDocumentation_ShowsItWhenInspected()
    {
        Pack(
            "Told", "1.0.0", "public static class Told { public static int Twice(int n) => 2 * n; }",
            file: ("lib/net11.0/Told.xml", System.Text.Encoding.UTF8.GetBytes("<doc><members><member name=\"M:Told.Twice(System.Int32)\"><summary>Doubles.</summary><param name=\"n\">What.</param></member></members></doc>")));
        await _session.ValueAsync("#r \"nuget: Told\"");

        Assert.Equal("int Told.Twice(int n)\n\nDoubles.", await InspectAsync("Told.Twice", 7));
        Assert.Equal("int Told.Twice(int n)\n                   ^\nn: What.", await InspectAsync("Told.Twice(", 11));

        async Task<string?> InspectAsync(string code, int position) =>
            (await _session.Session.InspectAsync(code, position, 0, TestContext.Current.CancellationToken)).Data?.Text;
    }

    [Fact]
    [Trait("Runs", "InFull")]
    public async Task Package_WithANotebookExtension_IsShownInTheFormThatItRegisters()
    {
        const string Flag = "public class Flag { }";
        var extension = Compile("Flag.Interactive", """
            using Microsoft.DotNet.Interactive;
            public class Extension : IKernelExtension
            {
                public async System.Threading.Tasks.Task OnLoadAsync(Kernel kernel)
                {
                    await System.Threading.Tasks.Task.Yield();
                    var text = $"<b>{kernel.Name}, {Kernel.Root is null}</b>";
                    Microsoft.DotNet.Interactive.Formatting.Formatter.Register<Flag>(_ => text, "text/html");
                }
            }
            """, MetadataReference.CreateFromImage(Compile("Flag", Flag)), MetadataReference.CreateFromFile(typeof(IKernelExtension).Assembly.Location));
        Pack("Flag", "1.0.0", Flag, file: ("interactive-extensions/dotnet/Flag.Interactive.dll", extension));

        var outputs = await _session.RunAsync("#r \"nuget: Flag\"\nnew Flag()");

        Assert.Equal("Restored Flag 1.0.0.", Assert.IsType<DisplayOutput>(outputs[1]).Data.Text);
        Assert.Equal("<b>.NET, True</b>", Assert.IsType<ResultOutput>(outputs[2]).Data.TextOf(MimeBundle.Html));
    }

    [Theory]
    [InlineData("Broken.dll", "The notebook extension Broken.dll does not work here: not today")]
    [InlineData("extension.dib", "extension.dib is a script for .NET Interactive's own kernels, and was not run.")]
    [Trait("Runs", "InFull")]
    public async Task Package_WithANotebookExtensionThatDoesNotWorkHere_SaysSoAndIsThere(string file, string line)
    {
        var extension = Compile(
            "Broken",
            "public class Extension : Microsoft.DotNet.Interactive.IKernelExtension { public System.Threading.Tasks.Task OnLoadAsync(Microsoft.DotNet.Interactive.Kernel kernel) => throw new System.Exception(\"not today\"); }",
            MetadataReference.CreateFromFile(typeof(IKernelExtension).Assembly.Location));
        Pack("Hopeful", "1.0.0", "public static class Hopeful { public static int One => 1; }", file: ("interactive-extensions/dotnet/" + file, extension));

        var outputs = await _session.RunAsync("#r \"nuget: Hopeful\"\nHopeful.One");

        Assert.EndsWith(line, Assert.IsType<DisplayOutput>(outputs[1]).Data.Text, StringComparison.Ordinal);
        Assert.Equal("1", Assert.IsType<ResultOutput>(outputs[2]).Data.Text);
    }

    private void Pack(string name, string version, string code, string dependencies = "", string frameworks = "", (string Path, byte[] Content)? file = null)
    {
        using var package = new ZipArchive(File.Create(_folder.Write($"feed/{name}.{version}.nupkg", "")), ZipArchiveMode.Create);
        using (var nuspec = new StreamWriter(package.CreateEntry(name + ".nuspec").Open()))
            nuspec.Write($"<package><metadata><id>{name}</id><version>{version}</version><authors>test</authors><description>test</description><dependencies><group targetFramework=\"net11.0\">{dependencies}</group></dependencies>{frameworks}</metadata></package>");
        foreach (var (path, content) in new[] { ($"lib/net11.0/{name}.dll", Compiled.GetOrAdd(code, _ => Compile(name, code))), file ?? ("readme", []) })
        {
            using var entry = package.CreateEntry(path).Open();
            entry.Write(content);
        }
    }

    private static byte[] Compile(string name, string code, params MetadataReference[] references)
    {
        using var image = new MemoryStream();
        var compilation = CSharpCompilation.Create(
            name, [CSharpSyntaxTree.ParseText(code)], [.. FrameworkReferences.All, .. references], new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary));
        Assert.Empty(compilation.Emit(image).Diagnostics.Where(found => found.Severity == DiagnosticSeverity.Error));
        return image.ToArray();
    }

    public void Dispose()
    {
        _session.Dispose();
        _folder.Dispose();
    }
}
