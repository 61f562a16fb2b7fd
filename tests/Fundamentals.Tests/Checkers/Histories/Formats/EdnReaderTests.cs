using Fundamentals.Histories;

namespace Fundamentals.Tests.Histories.Formats;

/// <summary>The elements of github.com/edn-format/edn, one by one.</summary>
public sealed class EdnReaderTests
{
    [Theory]
    [InlineData("nil true false", "[nil true false]")]
    [InlineData("0 -0 +7 42N 9223372036854775807 9223372036854775808", "[0 0 7 42 9223372036854775807 9223372036854775808]")]
    [InlineData("1.5 -2.5e3 1E-2 3M 2.", "[1.5 -2500 0.01 3 2]")]
    [InlineData("1/2 0x3c", "[\"1/2\" \"0x3c\"]")]
    [InlineData("\"a\\t\\\"\\\\\\u00e9\nb\"", "[\"a\t\"\\é\nb\"]")]
    [InlineData("\\c \\newline \\u00e9 \\( \\\\", "[\"c\" \"\n\" \"é\" \"(\" \"\\\"]")]
    [InlineData(":a :my/b.c c ->d a'b#c /", "[\":a\" \":my/b.c\" \"c\" \"->d\" \"a'b#c\" \"/\"]")]
    [InlineData("[1,2](3 4)#{6 5}[]", "[[1 2] [3 4] [5 6] []]")]
    [InlineData("{:a 1, \"b\" [2], nil {}}", "[{\":a\" 1, \"b\" [2], nil {}}]")]
    [InlineData("1 ; two 2\n3 #_four #_ #_ 5 [6] 7;", "[1 3 7]")]
    [InlineData("#inst \"1985-04-12T23:20:50.52Z\" #a.b/C{:d 1} #my/t #_1 2", "[\"1985-04-12T23:20:50.52Z\" {\":d\" 1} 2]")]
    public void ReadAll_Elements_HaveTheirValues(string text, string values) =>
        Assert.Equal(values, new ValueList(EdnReader.ReadAll(text, "f")).ToString());

    [Fact]
    public void ReadAll_NumbersWithoutDigits_AreWhatClojureMeans() =>
        Assert.Equal([double.PositiveInfinity, double.NegativeInfinity, double.NaN], EdnReader.ReadAll("##Inf ##-Inf ##NaN", "f"));

    [Theory]
    [InlineData("{:a 1 :b 2}", "{:b 2, :a 1}", true)]
    [InlineData("#{1 2 3}", "#{3 1 2}", true)]
    [InlineData("[1 2]", "(1 2)", true)]
    [InlineData("[1 2]", "[2 1]", false)]
    [InlineData("{:a 1}", "{:a \"1\"}", false)]
    [InlineData("1.0", "1", true)]
    public void ReadAll_TwoElements_AreEqualAsTheirValuesAre(string one, string other, bool areEqual) =>
        Assert.Equal(areEqual, new ValueList(EdnReader.ReadAll(one, "f")).Equals(new ValueList(EdnReader.ReadAll(other, "f"))));

    [Theory]
    [InlineData("[1\n (2 3", "f:2:2: has a ( that is never closed.")]
    [InlineData("  \"abc", "f:1:3: has a \" that is never closed.")]
    [InlineData("\"abc\\", "f:1:1: has a \" that is never closed.")]
    [InlineData("1\r\n  )", "f:2:3: has an unmatched ).")]
    [InlineData("[1 }", "f:1:4: has an unmatched }.")]
    [InlineData("{:a 1 :b}", "f:1:1: has a map whose last name, \":b\", has no value.")]
    [InlineData("{:a 1 :a 2}", "f:1:1: has a map with :a twice.")]
    [InlineData("12abc", "f:1:1: has 12abc, which is not a valid number.")]
    [InlineData("007", "f:1:1: has 007, which is not a valid number.")]
    [InlineData("\"\\d\"", "f:1:2: has a string with \\d; a backslash is written \\\\.")]
    [InlineData("\"\\u12\"", "f:1:2: has a \\u that is not followed by four hexadecimal digits.")]
    [InlineData("\\ ", "f:1:1: has \\ , which is not a valid character.")]
    [InlineData("\\bell", "f:1:1: has \\bell, which is not a valid character.")]
    [InlineData("#_", "f:1:3: ends where a value is missing.")]
    [InlineData("#my/tag ", "f:1:8: ends where a value is missing.")]
    [InlineData("#'a", "f:1:1: has #'a, which is neither a tag nor a set.")]
    [InlineData("@a", "f:1:1: has @a, which is not a valid value; expected nil, true, false, a number, a \"string\", a :keyword, a [vector] or a {:map 1}.")]
    public void ReadAll_WhatIsNoEdn_IsRefusedWithItsPlace(string text, string message) =>
        Assert.Equal(message, Assert.Throws<HistoryFormatException>(() => EdnReader.ReadAll(text, "f")).Message);

    [Theory]
    [InlineData("[", 101)]
    [InlineData("{", 101)]
    [InlineData("#_", 203)]
    [InlineData("#a ", 300)]
    public void ReadAll_NestedTooDeeply_IsRefused(string open, int column) =>
        Assert.Equal($"f:1:{column}: is nested deeper than 100 levels.", Assert.Throws<HistoryFormatException>(() => EdnReader.ReadAll(string.Concat(Enumerable.Repeat(open, 50_000)), "f")).Message);
}
