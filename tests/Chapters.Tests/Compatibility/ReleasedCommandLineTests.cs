using System.CommandLine.Parsing;
using System.IO.Compression;
using System.Text.RegularExpressions;
using Fundamentals.Cli.Commands;

namespace Chapters.Tests.Compatibility;

/// <summary>Every call that a release's help describes is still accepted, with the same defaults.</summary>
public sealed partial class ReleasedCommandLineTests
{
    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    public void Calls_DescribedByTheReleasedHelp_AreAccepted(string commit) =>
        Assert.All(HelpTexts(commit).SelectMany(CallsIn), call =>
        {
            var parsed = CommandLine.Create().Parse(call);

            Assert.Empty(parsed.Errors.Select(error => error.Message));
            // Otherwise `check` would take a removed option for a file's name.
            Assert.DoesNotContain(parsed.Tokens, token => token.Value[0] == '-' && token.Type != TokenType.Option);
        });

    // The browser saves work per port, and notebooks find the kernel by its name.
    [Theory]
    [MemberData(nameof(Releases.WithSamples), MemberType = typeof(Releases))]
    public void Options_LeftOut_HaveTheReleasedDefaults(string commit)
    {
        var defaults = (
            from help in HelpTexts(commit)
            from option in OptionLine().Matches(help)
            where option.Groups["default"].Success
            select (Call: ShortestCall(help), Name: NamesOf(option)[^1], option.Groups["default"].Value)).ToList();

        Assert.NotEmpty(defaults);
        Assert.All(defaults, option =>
        {
            var current = Assert.IsType<OptionResult>(CommandLine.Create().Parse(option.Call).GetResult(option.Name));
            Assert.Equal(option.Value, $"{current.GetValueOrDefault<object>()}");
        });
    }

    private static List<string> HelpTexts(string commit)
    {
        using var snapshot = ZipFile.OpenRead(Release.PathOf($"{commit}.zip"));
        return
        [
            .. from entry in snapshot.Entries
               where entry.Length > 0 && entry.FullName.StartsWith("help/", StringComparison.Ordinal)
               select new StreamReader(entry.Open()).ReadToEnd(),
        ];
    }

    private static IEnumerable<string> CallsIn(string help)
    {
        var (call, arguments) = (ShortestCall(help), Usage().Match(help).Groups["arguments"].Value);
        var withOptions =
            from option in OptionLine().Matches(help)
            from name in NamesOf(option)
            from value in ValuesOf(option, help)
            select $"{ShortestCall(help, without: option.Value)} {name} {value}";
        var withArguments = call + (arguments.Contains("...") ? " one two" : arguments.Contains('<') ? " one" : "");
        var examples = Example().Matches(help).Select(example => example.Value);
        return [call, withArguments, .. withOptions, .. examples];
    }

    // The verb with its required argument and options.
    private static string ShortestCall(string help, string? without = null)
    {
        var usage = Usage().Match(help);
        var required =
            from option in OptionLine().Matches(help)
            where option.Value.Contains("(REQUIRED)") && option.Value != without
            select $" {NamesOf(option)[0]} {ValuesOf(option, help)[0]}";
        var argument = usage.Groups["arguments"].Value.StartsWith('<') ? " file" : "";
        return usage.Groups["verb"].Value + argument + string.Concat(required);
    }

    private static string[] NamesOf(Match option) => option.Groups["names"].Value.Split(", ");

    private static string[] ValuesOf(Match option, string help) => option.Groups["value"].Value switch
    {
        "" => [""],
        "MODEL" => ListAfter("Models", help),
        "CONSISTENCY" => [.. ListAfter("Consistency models", help), .. ListAfter("Isolation levels", help)],
        "MEANING" => ["not-done", "mismatch"],
        "SECONDS" or "MB" => ["1.5"],
        "PORT" => ["8080"],
        "URL" => ["https://example.com/book/"],
        _ => ["text"],
    };

    private static string[] ListAfter(string label, string help) => help.Split('\n')
        .Single(line => line.StartsWith(label, StringComparison.Ordinal)).Split(": ")[1].TrimEnd('.').Split(", ");

    [GeneratedRegex(@"Usage:\n  \S+ (?<verb>\S+) (?<arguments>.*)\[options]", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Usage();

    [GeneratedRegex(
        @"^  (?<names>-\S+( -\S+)*)( <(?<value>\w+)>)? .*?(\[default: (?<default>.*)])?$",
        RegexOptions.ExplicitCapture | RegexOptions.Multiline,
        1000)]
    private static partial Regex OptionLine();

    [GeneratedRegex("(?<=-c Release -- ).*", RegexOptions.None, 1000)]
    private static partial Regex Example();
}
