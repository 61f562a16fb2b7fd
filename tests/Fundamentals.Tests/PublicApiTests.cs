using System.Reflection;
using PublicApiGenerator;

namespace Fundamentals.Tests;

/// <summary>
/// Each library lists its public API in its PublicApi.txt, so that a change shows up in review and never happens by
/// accident.
/// </summary>
public sealed class PublicApiTests
{
    private const string Accept = "FUNDAMENTALS_ACCEPT_API";

    public static TheoryData<string> Names => [.. Libraries.Names];

    [Theory, MemberData(nameof(Names))]
    public void PublicApi_OfEachLibrary_IsTheOneListed(string library)
    {
        var listed = Path.Combine(Libraries.FolderOf(library), "PublicApi.txt");
        var actual = Current(library);
        if (Environment.GetEnvironmentVariable(Accept) == "1")
            File.WriteAllLines(listed, actual);

        // Assert.Null would cut off the advice.
        if (FirstDifference(File.ReadAllLines(listed), actual) is { } difference)
            Assert.Fail(difference);
    }

    [Fact]
    public void PublicApi_ListedTwice_IsInTheSameOrder() =>
        Assert.Equal(Current("Fundamentals.Core"), Current("Fundamentals.Core"));

    [Theory]
    [InlineData("class A|void F();", "class A|void F();", null)]
    [InlineData("class A|void F();|void G();", "class A|void F(int x);|void G();", "line 2, in class A: listed is 'void F();', the code has 'void F(int x);'")]
    [InlineData("class A|void F();", "class A|void F();|void G();", "line 3, in class A: listed is nothing more, the code has 'void G();'")]
    [InlineData("class A|class B", "class A", "line 2, in class B: listed is 'class B', the code has nothing more")]
    public void FirstDifference_OfTwoLists_NamesLineAndType(string listed, string actual, string? expected)
    {
        var difference = FirstDifference(listed.Split('|'), actual.Split('|'));

        if (expected is null)
            Assert.Null(difference);
        else
            Assert.StartsWith($"The public API differs from PublicApi.txt from {expected}.", difference, StringComparison.Ordinal);
    }

    private static string[] Current(string library)
    {
        var assembly = Assembly.Load(library);
        var api = assembly.GeneratePublicApi(new() { IncludeAssemblyAttributes = false, DenyNamespacePrefixes = [] });
        return api.ReplaceLineEndings("\n").TrimEnd().Split('\n');
    }

    private static string? FirstDifference(string[] listed, string[] actual)
    {
        var at = 0;
        while (at < listed.Length && at < actual.Length && listed[at] == actual[at])
            at++;
        if (at == listed.Length && at == actual.Length)
            return null;
        var longer = at < actual.Length ? actual : listed;
        var type = longer.Take(at + 1).LastOrDefault(line => line.Contains("class ", StringComparison.Ordinal) || line.Contains("struct ", StringComparison.Ordinal) || line.Contains("interface ", StringComparison.Ordinal) || line.Contains("enum ", StringComparison.Ordinal));
        return $"The public API differs from PublicApi.txt from line {at + 1}, in {type?.Trim()}: listed is {LineOf(listed, at)}, the code has {LineOf(actual, at)}. "
            + $"If that is what you want, run this test once with {Accept}=1 in the environment, look at what changed in the file, and commit it with the code.";
    }

    private static string LineOf(string[] lines, int at) => at < lines.Length ? $"'{lines[at].Trim()}'" : "nothing more";
}
