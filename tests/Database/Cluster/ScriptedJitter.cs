namespace SimGraph.Tests.Cluster;

/// <summary>Election jitter that always returns the same number, so that a scenario controls which node times out first.</summary>
internal sealed class ScriptedJitter(int value) : Random
{
    public override int Next(int maxValue) => Math.Min(value, maxValue - 1);
}
