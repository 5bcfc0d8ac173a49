namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>A part of an array, in bytes from its first element. The end is exclusive.</summary>
internal readonly record struct ArrayRange(nint Start, nint End)
{
    public bool Overlaps(ArrayRange other) => Start < other.End && other.Start < End;

    public bool Touches(ArrayRange other) => Start <= other.End && other.Start <= End;

    public bool Contains(ArrayRange other) => Start <= other.Start && other.End <= End;
}
