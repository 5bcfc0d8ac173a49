#pragma warning disable IDE0130 // The compiler looks for the attribute in this namespace.

namespace System.Runtime.CompilerServices;

/// <summary>Makes the compiler use runtime-async for one method, as the feature <c>runtime-async</c> does for a project.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class RuntimeAsyncMethodGenerationAttribute(bool runtimeAsync) : Attribute
{
    public bool RuntimeAsync => runtimeAsync;
}
