namespace System.Runtime.CompilerServices;

/// <summary>Makes the compiler treat one method as <c>runtime-async=on</c> treats a whole project.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class RuntimeAsyncMethodGenerationAttribute(bool runtimeAsync) : Attribute
{
    public bool RuntimeAsync => runtimeAsync;
}
