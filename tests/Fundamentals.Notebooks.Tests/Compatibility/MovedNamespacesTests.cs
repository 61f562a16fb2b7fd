using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Fundamentals.Notebooks.Tests.Compatibility;

public sealed class MovedNamespacesTests
{
    private const string Library = """
        namespace Shop.Old { static class NamespaceMoved { public const string To = "Shop.New"; } public class Stayed; }
        namespace Shop.Lost { static class NamespaceMoved { public const string To = "Shop.Missing"; } }
        namespace Shop.New { public class Cart; }
        """;

    private static readonly INamespaceSymbol Global = CSharpCompilation.Create(
        "Shop",
        [CSharpSyntaxTree.ParseText(Library)],
        [MetadataReference.CreateFromFile(typeof(object).Assembly.Location)]).GlobalNamespace;

    [Theory]
    [InlineData("using Shop.Old;", "using Shop.Old; using Shop.New;")]
    [InlineData("using static Shop.Old.Cart;", "using static Shop.New.Cart;")]
    [InlineData("using C = global::Shop.Old.Cart;", "using C = Shop.New.Cart;")]
    [InlineData("Shop.Old.Cart cart = Shop.Old.Cart.Empty;", "Shop.New.Cart cart = Shop.New.Cart.Empty;")]
    public void Follow_AFormerNamespace_RewritesItOnce(string code, string expected)
    {
        Assert.Equal(expected, Follow(code));
        Assert.Null(Follow(expected));
    }

    [Theory]
    [InlineData("using Shop.New; using Shop.Old;")]
    [InlineData("using Shop.Lost;")]
    [InlineData("Shop.Old.Stayed stayed; Shop.Old.Unknown unknown;")]
    [InlineData("var text = \"Shop.Old.Cart\"; // using Shop.Old;")]
    public void Follow_NothingThatMoved_ChangesNothing(string code) => Assert.Null(Follow(code));

    private static string? Follow(string code) =>
        MovedNamespaces.Follow((CompilationUnitSyntax)CSharpSyntaxTree.ParseText(code).GetRoot(), Global)?.Apply(code);
}
