using System.Reflection;
using Fundamentals.Notebooks.Session;

namespace Fundamentals.Notebooks.Display;

/// <summary>
/// Displays the parts of a value that need an output of their own. A library opts in by marking a property with an
/// attribute named <c>DisplayAboveAttribute</c>, which it declares itself, so it needs no reference to the host.
/// </summary>
/// <remarks>
/// A front end shows only one form of each output, and the book runs no scripts in HTML, so a verdict and its chart
/// can't share one. The parts come first, because the book saves a cell's last outputs if it can't save them all.
/// </remarks>
internal static class AttachedOutputs
{
    private const string AttributeName = "DisplayAboveAttribute";
    private const BindingFlags Properties = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public static void Display(object? owner)
    {
        if (owner is null || OutputSink.Current is not { } sink)
            return;
        foreach (var property in owner.GetType().GetProperties(Properties).Where(IsMarked))
        {
            if (property.GetValue(owner) is { } part)
                sink.Emit(new DisplayOutput(ValueFormatter.Format(part)));
        }
    }

    private static bool IsMarked(PropertyInfo property) =>
        property.CustomAttributes.Any(attribute => attribute.AttributeType.Name == AttributeName);
}
