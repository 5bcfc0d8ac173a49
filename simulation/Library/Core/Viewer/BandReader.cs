using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Viewer;

/// <summary>Finds the intervals in which machines were up, down, paused, in a role, or cut off.</summary>
internal sealed class BandReader
{
    private const string Partition = "network.partition.";
    private const string Towards = " to ";
    private readonly List<Band> _bands = [];
    private readonly List<(Band Band, string? Peer)> _open = [];
    private long _number;

    /// <summary>Returns the bands in the order in which they begin.</summary>
    public static IReadOnlyList<Band> Read(IReadOnlyList<TraceRecord> events)
    {
        var reader = new BandReader();
        foreach (TraceRecord record in events)
        {
            reader.Add(record);
        }

        reader.End(static (_, _) => true);
        return [.. reader._bands.OrderBy(static band => band.From)];
    }

    private void Add(TraceRecord record)
    {
        _number++;
        string machine = record.Machine;
        switch (record.Kind)
        {
            case TraceKind.Boot:
                End(machine, BandKind.Up, BandKind.Down);
                Begin(machine, BandKind.Up, string.Empty);
                break;
            case TraceKind.Exit or TraceKind.Abort or TraceKind.Crash or TraceKind.PowerLoss:
                End(machine, BandKind.Up, BandKind.Down, BandKind.Paused, BandKind.Leader, BandKind.Role);
                Begin(machine, BandKind.Down, "down");
                break;
            case TraceKind.Pause:
                End(machine, BandKind.Paused);
                Begin(machine, BandKind.Paused, "paused");
                break;
            case TraceKind.Resume:
                End(machine, BandKind.Paused);
                break;
            case TraceKind.Role:
                End(machine, BandKind.Leader, BandKind.Role);
                Begin(machine, record.First == 1 ? BandKind.Leader : BandKind.Role, record.Text ?? string.Empty);
                break;
            case TraceKind.Fault when record.Text?.StartsWith(Partition, StringComparison.Ordinal) is true:
                Cut(machine, record.Text);
                break;
            case TraceKind.Partition:
                End((band, peer) => band.Kind == BandKind.Partition && Heals(record, band.Machine, peer));
                break;
        }
    }

    private static bool Heals(TraceRecord record, string machine, string? peer) => record switch
    {
        { Second: 1 } => machine == record.Machine && peer is null,
        { Text: { } other } => (machine == record.Machine && peer == other) || (machine == other && peer == record.Machine),
        _ => true,
    };

    private void Cut(string machine, string fault)
    {
        int at = fault.IndexOf(Towards, StringComparison.Ordinal);
        if (at < 0)
        {
            Begin(machine, BandKind.Partition, "cut off from all");
            return;
        }

        string peer = fault[(at + Towards.Length)..];
        string how = fault.AsSpan(0, at).EndsWith("one-way", StringComparison.Ordinal) ? ", one way" : string.Empty;
        Begin(machine, BandKind.Partition, $"cut from {peer}{how}", peer);
        Begin(peer, BandKind.Partition, $"cut from {machine}{how}", machine);
    }

    private void Begin(string machine, BandKind kind, string text, string? peer = null) =>
        _open.Add((new Band(machine, kind, text, _number, _number), peer));

    private void End(string machine, params BandKind[] kinds) => End((band, _) => band.Machine == machine && kinds.Contains(band.Kind));

    private void End(Func<Band, string?, bool> ends)
    {
        _bands.AddRange(_open.Where(open => ends(open.Band, open.Peer)).Select(open => open.Band with { To = _number }));
        _open.RemoveAll(open => ends(open.Band, open.Peer));
    }
}
