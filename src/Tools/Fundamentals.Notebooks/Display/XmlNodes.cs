namespace Fundamentals.Notebooks.Display;

/// <summary>Shows an <c>XmlNode</c> or <c>XPathNavigator</c> as its markup instead of as a list of child nodes.</summary>
/// <remarks>Uses reflection, because a reference would add the XML library to the browser engine's download.</remarks>
internal static class XmlNodes
{
    public static bool Is(Type type) => type.FullName is "System.Xml.XmlNode" or "System.Xml.XPath.XPathNavigator"
        || type.BaseType is { } parent && Is(parent);

    public static string? MarkupOf(object node) => (string?)node.GetType().GetProperty("OuterXml")?.GetValue(node);
}
