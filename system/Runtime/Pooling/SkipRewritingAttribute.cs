#pragma warning disable IDE0130 // Coyote recognizes the attribute by its full name, so this assembly needs no reference to Coyote.
namespace Microsoft.Coyote.Rewriting;
#pragma warning restore IDE0130

/// <summary>Makes Coyote leave a class unchanged.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class SkipRewritingAttribute : Attribute;
