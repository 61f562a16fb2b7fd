namespace Fundamentals.Exercises;

/// <summary>One book of an order. An order can have several lines, but lists each book only once.</summary>
/// <param name="Order">The order's ID.</param>
/// <param name="Book">The book's title.</param>
public sealed record OrderLine(int Order, string Book)
{
    /// <summary>Returns the line as diagrams show it, such as "Dune #7".</summary>
    public override string ToString() => $"{Book} #{Order}";
}
