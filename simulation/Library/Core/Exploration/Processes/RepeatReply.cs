namespace SimGraph.Simulation.Exploration.Processes;

/// <summary>What a new process has seen when it repeated some runs.</summary>
internal sealed record RepeatReply
{
    /// <summary>Why the runs could not be repeated; empty if they were.</summary>
    public string Problem { get; init; } = string.Empty;

    /// <summary>The position of the first run that had another hash; -1 if there is none.</summary>
    public int Position { get; init; } = -1;

    /// <summary>The hash of that run.</summary>
    public ulong Hash { get; init; }

    /// <summary>The events of that run.</summary>
    public IReadOnlyList<(ulong Key, string Text)> Events { get; init; } = [];

    public static RepeatReply Read(BinaryReader reader) => new()
    {
        Problem = reader.ReadString(),
        Position = reader.ReadInt32(),
        Hash = reader.ReadUInt64(),
        Events = BinaryLine.ReadList(reader, () => (reader.ReadUInt64(), reader.ReadString())),
    };

    public void Write(BinaryWriter writer)
    {
        writer.Write(Problem);
        writer.Write(Position);
        writer.Write(Hash);
        BinaryLine.WriteList(writer, Events, happened =>
        {
            writer.Write(happened.Key);
            writer.Write(happened.Text);
        });
    }
}
