namespace SimGraph.HostedPrograms.Races;

/// <summary>The state that the threads of one program share.</summary>
internal sealed class Cell
{
    internal int Value;
    internal int Other;
    internal volatile int Hits;
    internal volatile bool IsReady;
}
