// A namespace exists only while it holds a type, so these markers keep old using directives valid. The notebook
// host also reads them, and imports the namespace that the types moved to. See docs/upgrading.md.

namespace Fundamentals.Exercises.Cap
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Exercises";
    }
}

namespace Fundamentals.Exercises.Consistency
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Exercises";
    }
}

namespace Fundamentals.Exercises.Fallacies
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Exercises";
    }
}

namespace Fundamentals.Exercises.Pacelc
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Exercises";
    }
}

namespace Fundamentals.Exercises.Partitioning
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Exercises";
    }
}

namespace Fundamentals.Exercises.StartHere
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Exercises";
    }
}
