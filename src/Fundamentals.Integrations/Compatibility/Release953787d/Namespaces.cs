// A namespace exists only while it holds a type, so these markers keep old using directives valid. The notebook
// host also reads them, and imports the namespace that the types moved to. See docs/upgrading.md.

namespace Fundamentals.Integrations.Http
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Integrations";
    }
}

namespace Fundamentals.Integrations.Resilience
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Integrations";
    }
}

namespace Fundamentals.Integrations.Tracing
{
    internal static class NamespaceMoved
    {
        public const string To = "Fundamentals.Integrations";
    }
}
