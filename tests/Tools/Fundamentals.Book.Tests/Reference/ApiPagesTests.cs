using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Fundamentals.Book.Pages;
using Fundamentals.Book.Reference;
using Fundamentals.Book.Search;

namespace Fundamentals.Book.Tests.Reference;

public sealed class ApiPagesTests
{
    private const string Source = """
        using System.ComponentModel;
        namespace Shop;

        /// <summary>Stores orders.</summary>
        public interface IStore
        {
            /// <summary>Saves an <see cref="Order"/> if 1 &lt; <paramref name="tries"/>.</summary>
            /// <param name="order">What to save.</param>
            /// <returns>Its ID.</returns>
            /// <exception cref="TimeoutException">It took too long.</exception>
            int Save(Order? order, int tries = 3);
        }

        /// <summary>An order.</summary>
        /// <param name="Cents">The price.</param>
        public sealed record Order(int Cents);

        public sealed class Store : IStore, IDisposable
        {
            /// <inheritdoc/>
            public int Save(Order? order, int tries = 3) => 0;

            /// <inheritdoc cref="Order"/>
            public Order? Last { get; }

            /// <inheritdoc/>
            public void Dispose() { }

            [EditorBrowsable(EditorBrowsableState.Never)]
            public void Keep() { }

            internal void Flush() { }
        }

        [EditorBrowsable(EditorBrowsableState.Never)]
        public sealed class FormerStore;
        """;

    private static readonly string Html = Render();
    private static readonly IDocument Page = new HtmlParser().ParseDocument(Html);

    [Fact]
    public void Render_Namespace_ListsOnlyWhatALearnerCanCall() => Assert.Equal(
        ["IStore", "IStore.Save", "Order", "Order.Cents", "Store", "Store.Last", "Store.Save", "Store.Dispose"],
        PageText.Read("api/Shop.html", Html).Select(entry => entry.Title));

    [Theory]
    [InlineData("IStore.Save")]
    [InlineData("Store.Save")]
    public void Render_Method_HasItsSignatureAndItsOwnOrInheritedComment(string anchor)
    {
        var method = Page.GetElementById(anchor)!;

        Assert.Equal(
            [
                "int Save(Order? order, int tries = 3)", "Saves an Order if 1 < tries.", "order", "What to save.",
                "Returns", "Its ID.", "Throws TimeoutException", "It took too long.",
            ],
            method.QuerySelectorAll(".signature, .summary, dt, dd").Select(part => part.TextContent));
        Assert.Equal(["Shop.html#Order", "Shop.html#Order"],
            method.QuerySelectorAll("a").Select(a => a.GetAttribute("href")));
    }

    [Theory]
    [InlineData("Order.Cents", "The price.")]
    [InlineData("Store.Last", "An order.")]
    [InlineData("Store.Dispose", "See IDisposable.Dispose.")]
    public void Render_MemberDocumentedElsewhere_ShowsThatSummary(string anchor, string summary) =>
        Assert.Equal(summary, Page.GetElementById(anchor)!.QuerySelector(".summary")!.TextContent);

    private static string Render()
    {
        var compilation = CourseLibraries.Compile("Shop", [Source], []);
        var plan = new BookPlan(Path.GetFullPath("book"), RepositoryRoot: null, []);
        return new ApiPages(plan, new ApiSurface(compilation, [compilation.Assembly])).Render()
            .Single(page => page.File == "api/Shop.html").Html;
    }
}
