using Fundamentals.Simulator;

namespace Fundamentals.Integrations;

/// <summary>Reads the private state of .NET's objects. A field that no longer exists reads as null.</summary>
internal static class PrivateFields
{
    public static object? Get(object? owner, string name) =>
        AwaitedTask.FieldsOf(owner?.GetType()).FirstOrDefault(field => field.Name == name)?.GetValue(owner);
}
