using SimGraph.Runtime.Randomness;

namespace SimGraph.Runtime.Production;

/// <summary>System entropy; every call returns a fresh generator.</summary>
public sealed class SystemRandomSource : IRandomSource
{
    /// <inheritdoc/>
    public Random Get(string purpose) => new();
}
