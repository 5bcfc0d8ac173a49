namespace SimGraph.Simulation.Exploration.Processes;

/// <summary>Asks a new process to repeat some runs. Both processes have the same build, so the encoding has no version.</summary>
/// <param name="Scenario">Tells the process which scenario to run, in words that its starter has chosen.</param>
/// <param name="Profile">The profile of the runs.</param>
/// <param name="Runs">The runs, with the hashes that they had.</param>
internal sealed record RepeatRequest(IReadOnlyList<string> Scenario, string Profile, IReadOnlyList<RunSample> Runs)
{
    public static RepeatRequest Read(BinaryReader reader) => new(
        BinaryLine.ReadList(reader, reader.ReadString),
        reader.ReadString(),
        BinaryLine.ReadList(reader, () => new RunSample(
            reader.ReadUInt64(), reader.ReadString() is [_, ..] swept ? swept : null, reader.ReadUInt64(), reader.ReadInt64())));

    public void Write(BinaryWriter writer)
    {
        BinaryLine.WriteList(writer, Scenario, writer.Write);
        writer.Write(Profile);
        BinaryLine.WriteList(writer, Runs, run =>
        {
            writer.Write(run.Seed);
            writer.Write(run.Swept ?? string.Empty);
            writer.Write(run.Hash);
            writer.Write(run.Steps);
        });
    }
}
