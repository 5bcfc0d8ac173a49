using SimGraph.Storage.Graph;

namespace SimGraph.RealCluster.Work;

/// <summary>A numeric node property: a register that is set, or a counter that is incremented. Thread-safe.</summary>
/// <param name="node">The graph node that has the property.</param>
/// <param name="nodeName">The node's name in the history.</param>
/// <param name="key">The property's key.</param>
/// <param name="isCounter">True for a counter, false for a register.</param>
internal sealed class Cell(ElementId node, string nodeName, string key, bool isCounter)
{
    private readonly object _gate = new();
    private readonly HashSet<long> _unknown = [];
    private long _unknownSum;

    public ElementId Node => node;

    public string NodeName => nodeName;

    public string Key => key;

    /// <summary>The value that was read at the end of the round.</summary>
    public long Final { get; set; }

    /// <summary>Records a write with an unknown outcome, which may still take effect.</summary>
    public void MayBecome(long value)
    {
        lock (_gate)
        {
            _unknown.Add(value);
            _unknownSum += value;
        }
    }

    /// <summary>Whether the cell may hold this value after the round.</summary>
    public bool Allows(long value)
    {
        lock (_gate)
        {
            return value == Final || (isCounter ? value > Final && value - Final <= _unknownSum : _unknown.Contains(value));
        }
    }
}
