namespace SimGraph.Simulation.Reports;

/// <summary>The commands that execute one run again.</summary>
/// <param name="Repeat">See <see cref="RecordedRun.Repeat"/>.</param>
/// <param name="Break">See <see cref="RecordedRun.Break"/>.</param>
internal sealed record RunCommands(string Repeat, string Break = "")
{
    /// <summary>For a command line of <c>simgraph repro</c> or <c>simgraph host --seed</c>.</summary>
    public static RunCommands OfTool(string command) => new(command, $"{command} --until {{step}} --break");
}
