namespace SimGraph.Query;

/// <summary>An entry and its distance from the target. Sorts nearest first, with ties broken by the lowest id.</summary>
internal readonly record struct Candidate(VectorEntry Entry, double Distance) : IComparable<Candidate>
{
    public int CompareTo(Candidate other)
    {
        int order = Distance.CompareTo(other.Distance);
        return order != 0 ? order : Entry.Nodes.Min.CompareTo(other.Entry.Nodes.Min);
    }
}
