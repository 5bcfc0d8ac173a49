namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>A keyword with its colon, or another word.</summary>
internal readonly record struct EdnWord(string Text)
{
    public override string ToString() => Text;
}
