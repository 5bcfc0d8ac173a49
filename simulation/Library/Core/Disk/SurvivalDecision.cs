using System.Globalization;

namespace SimGraph.Simulation.Disk;

/// <summary>One decision about what survives.</summary>
/// <param name="What">Name of the choice, such as <c>disk.loss.write</c>.</param>
/// <param name="Value">The chosen value; 0 is the mildest outcome.</param>
/// <param name="Bound">The exclusive upper bound of the value.</param>
internal readonly record struct SurvivalDecision(string What, uint Value, uint Bound)
{
    /// <inheritdoc/>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{What} {Value}/{Bound}");
}
