using System.IO.Compression;
using System.Text;
using System.Xml.Linq;
using Chapters.Tests.Documents;

namespace Chapters.Tests.Packaging;

[Collection(InstalledTool.Collection)]
[Trait("Runs", "InFull")]
public sealed class PackageTests(InstalledTool tool) : IDisposable
{
    private static readonly string[] Suffixes =
    [
        "", ".Charts", ".Cli", ".Controls", ".Core", ".DependencyInjection", ".Exercises", ".Integrations",
        ".Kernel", ".Labs", ".Notebooks",
    ];
    private static readonly string Version = typeof(Fundamentals.Simulator.Simulation).Assembly.GetName().Version!.ToString(3);
    private static readonly string XunitVersion = XDocument.Load(Path.Combine(Book.Root, "Directory.Packages.props"))
        .Descendants("PackageVersion")
        .Single(package => package.Attribute("Include")!.Value == "xunit.v3").Attribute("Version")!.Value;

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Pack_GivesOneVersionWithCompleteMetadata()
    {
        await tool.ReadyAsync();

        Assert.Equal(Suffixes.Select(Package).Order(StringComparer.Ordinal), Directory.GetFiles(tool.Feed).Order(StringComparer.Ordinal));
        foreach (var suffix in Suffixes)
        {
            var metadata = XDocument.Parse(Read(suffix, $"Fundamentals{suffix}.nuspec")).Root!.Elements().First().Elements()
                .ToDictionary(element => element.Name.LocalName, element => element.Value);
            Assert.Equal("MIT", metadata["license"]);
            Assert.NotEqual("Package Description", metadata["description"]);
            Assert.StartsWith("# ", Read(suffix, metadata["readme"]));
            Assert.StartsWith("MIT License", Read(suffix, "LICENSE.txt"));
            Assert.StartsWith($"Third-party notices for Fundamentals{suffix} {Version}", Read(suffix, "THIRD-PARTY-NOTICES.txt"));
        }
    }

    [Theory]
    [InlineData(".Labs", "", "Microsoft.Garnet", "Npgsql")]
    [InlineData(".Cli", "", "NetMQ", "Microsoft.Garnet", "Markdig", "CodeMirror", "plotly.js")]
    [InlineData(".Cli", "tools/net11.0/any/course/book/live/", "Mono.browser-wasm", "SQLite's WebAssembly", "Microsoft.CodeAnalysis.CSharp")]
    public async Task Notices_NameWhatIsBundled(string suffix, string folder, params string[] names)
    {
        await tool.ReadyAsync();

        var notices = Read(suffix, $"{folder}THIRD-PARTY-NOTICES.txt");

        Assert.All(names, name => Assert.Contains(name, notices));
        Assert.StartsWith("MIT License", Read(suffix, $"{folder}LICENSE.txt"));
    }

    [Fact]
    public async Task Packages_ContainNoBuildPath()
    {
        await tool.ReadyAsync();
        // The random part of the path, which survives both escaping and the way that symbol files split paths.
        var marker = Path.GetFileName(Path.GetDirectoryName(tool.Clone))!;
        byte[][] encodings = [Encoding.UTF8.GetBytes(marker), Encoding.Unicode.GetBytes(marker)];

        var leaks = Suffixes.SelectMany(suffix => Unpack(Package(suffix), File.ReadAllBytes(Package(suffix))))
            .Where(file => encodings.Any(path => file.Content.AsSpan().IndexOf(path) >= 0));

        Assert.Empty(leaks.Select(file => file.Name));
    }

    [Fact]
    public async Task Libraries_WorkInAUsersOwnTestProject()
    {
        await tool.ReadyAsync();
        File.Copy(Path.Combine(Book.Root, "global.json"), _folder["global.json"]);
        File.Copy(Path.Combine(Book.Root, "tests", "Chapters.Tests", "Packaging", "UserTests.cs.txt"), _folder["UserTests.cs"]);
        _folder.Write("Checkout.cs", Listings.ModelingGuide.Edited(diffs: 3));
        _folder.Write("CheckoutTests.cs", Listings.ModelingGuide.Code[^1] // With the guide's advice for xUnit v3.
            .Edit("(Checkout.Run)", "(Checkout.Run, cancellationToken: TestContext.Current.CancellationToken)"));
        WriteProject($"""
            <PackageReference Include="xunit.v3" Version="{XunitVersion}" />
            <PackageReference Include="Fundamentals.Charts;Fundamentals.Labs" Version="{Version}" />
            <Using Include="Xunit" />
            """);

        using var run = new ProgramRun("dotnet", ["test"], _folder.Path, ("FUNDAMENTALS_ABSENT", "redis-server"));
        var (exitCode, output, error) = await run.EndAsync();

        Assert.True(exitCode == 0, output + error);
        Assert.Contains("succeeded: 3", output);

        _folder.Write("Mistake.cs", "class Mistake { DateTime Stamp(Fundamentals.Simulator.Client c) => DateTime.Now; }");
        using var build = new ProgramRun("dotnet", ["build", "--no-restore"], _folder.Path);
        var (_, buildOutput, _) = await build.EndAsync();

        Assert.Contains("error SIM001: DateTime.Now runs on the wall clock", buildOutput);
    }

    [Fact]
    public async Task HttpGuide_InAUsersOwnTestProject_FindsTheDoubleChargeAndPassesTheKey()
    {
        await tool.ReadyAsync();
        File.Copy(Path.Combine(Book.Root, "global.json"), _folder["global.json"]);
        _folder.Write("Payments.cs", $"#nullable enable\n{string.Concat(Listings.HttpGuide.Code)}");
        WriteProject($"""
            <PackageReference Include="xunit.v3" Version="{XunitVersion}" />
            <Using Include="Xunit" />
            {string.Concat(XElement.Parse(Listings.HttpGuide.ProjectSettings).Elements())}
            """);

        using var run = new ProgramRun("dotnet", ["test"], _folder.Path);
        var (exitCode, output, error) = await run.EndAsync();

        Assert.True(exitCode == 0, output + error);
        Assert.Contains("succeeded: 2", output);
    }

    [Fact]
    public async Task ReadmesExample_InAConsoleProject_PrintsTheOutputShown()
    {
        await tool.ReadyAsync();
        _folder.Write("Program.cs", Listings.Readme.Code.Single());
        WriteProject();

        using var run = new ProgramRun("dotnet", ["run"], _folder.Path);
        var (exitCode, output, error) = await run.EndAsync();

        Assert.True(exitCode == 0, output + error);
        Assert.EndsWith(Listings.Readme.Text[0], output.ReplaceLineEndings("\n"));
    }

    public void Dispose() => _folder.Dispose();

    // A package folder of its own keeps this build of our packages out of the machine's cache.
    private void WriteProject(string items = "")
    {
        var cache = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        _folder.Write("nuget.config", Listings.ModelingGuide.NuGetConfig.Edit("CLONE/artifacts/packages", tool.Feed));
        _folder.Write("Mine.csproj", $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <OutputType>Exe</OutputType>
                <ImplicitUsings>enable</ImplicitUsings>
                <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
                <RestorePackagesPath>{_folder["obj/packages"]}</RestorePackagesPath>
                <RestoreAdditionalProjectFallbackFolders>{cache}</RestoreAdditionalProjectFallbackFolders>
              </PropertyGroup>
              {Listings.ModelingGuide.ProjectSettings}
              <ItemGroup>{items}</ItemGroup>
            </Project>
            """);
    }

    // A .pack file holds the browser engine's libraries.
    private static List<(string Name, byte[] Content)> Unpack(string name, byte[] content)
    {
        using var stream = new MemoryStream(content);
        switch (Path.GetExtension(name))
        {
            case ".nupkg":
                using (var archive = new ZipArchive(stream))
                    return [.. archive.Entries.SelectMany(entry => Unpack($"{name}/{entry.FullName}", ReadAll(entry.Open())))];
            case ".pack":
                return [(name, ReadAll(new GZipStream(stream, CompressionMode.Decompress)))];
            default:
                return [(name, content)];
        }
    }

    private static byte[] ReadAll(Stream stream)
    {
        using var copy = new MemoryStream();
        using (stream)
            stream.CopyTo(copy);
        return copy.ToArray();
    }

    private string Package(string suffix) => Path.Combine(tool.Feed, $"Fundamentals{suffix}.{Version}.nupkg");

    private string Read(string suffix, string file)
    {
        using var package = ZipFile.OpenRead(Package(suffix));
        var entry = package.GetEntry(file);
        Assert.True(entry is not null, $"Fundamentals{suffix} has no {file}.");
        using var reader = new StreamReader(entry.Open());
        return reader.ReadToEnd();
    }
}
