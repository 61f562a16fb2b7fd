// A namespace exists only while it holds a type, so these markers keep old using directives valid. The notebook
// host also reads them, and imports the namespace that the types moved to. See docs/upgrading.md.

namespace Fundamentals.Charts.Histories
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Charts";
    }
}

namespace Fundamentals.Charts.Partitioning
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Charts";
    }
}

namespace Fundamentals.Charts.Replication
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Charts";
    }
}

namespace Fundamentals.Charts.Traces
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Charts";
    }
}
