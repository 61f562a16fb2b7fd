// A namespace exists only while it holds a type, so these markers keep old using directives valid. The notebook
// host also reads them, and imports the namespace that the types moved to. See docs/upgrading.md.

namespace Fundamentals.Checkers.Models
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Checkers";
    }
}

namespace Fundamentals.Hashing
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Partitioning";
    }
}

namespace Fundamentals.Replication.Causal
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Replication";
    }
}

namespace Fundamentals.Replication.PrimaryBackup
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Replication";
    }
}

namespace Fundamentals.Replication.Quorums
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Replication";
    }
}

namespace Fundamentals.Replication.Sharding
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Replication";
    }
}
