namespace SimGraph.Tests.Cluster;

/// <summary>Always returns zero, and records the upper bound of each call.</summary>
internal sealed class RecordingJitter : Random
{
    public List<int> Bounds { get; } = [];

    public override int Next(int maxValue)
    {
        Bounds.Add(maxValue);
        return 0;
    }
}
