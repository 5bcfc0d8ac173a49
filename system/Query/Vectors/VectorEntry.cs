using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>
/// A vector in a <see cref="HnswGraph"/>, with the nodes that have it and its links on each layer. A search target has neither.
/// </summary>
internal sealed class VectorEntry
{
    public VectorEntry(float[] vector, double length, int layers)
    {
        Vector = vector;
        Length = length;
        Links = new List<VectorEntry>[layers];
        for (int i = 0; i < layers; i++)
        {
            Links[i] = [];
        }
    }

    public float[] Vector { get; }

    /// <summary>The Euclidean norm, if the metric needs it.</summary>
    public double Length { get; }

    /// <summary>The outgoing links per layer, lowest layer first.</summary>
    public List<VectorEntry>[] Links { get; }

    /// <summary>The nodes that have this vector. If empty, the entry is only a waypoint and never a result.</summary>
    public SortedSet<ElementId> Nodes { get; } = [];

    /// <summary>The number of the last search that visited this entry.</summary>
    public long VisitedBy { get; set; }
}
