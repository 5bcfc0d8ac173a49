using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Peers;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>
/// Finds leaks while a node runs: a node has one task for each purpose, and each sender has one connection. The check after a stop misses
/// duplicates that end by themselves, or that the stop cleans up.
/// </summary>
internal sealed class DuplicateResources(World world, ClusterUnderTest cluster)
{
    private readonly Dictionary<(LedgerKind Kind, string Purpose), LedgerEntry> _seen = [];
    private readonly Dictionary<Ledger, long> _checked = [];

    public void Check(Machine machine)
    {
        // Only a new entry can be a duplicate.
        if (machine.Process?.Ledger is not { } ledger || _checked.GetValueOrDefault(ledger) == ledger.Opened)
        {
            return;
        }

        _seen.Clear();
        IReadOnlyList<LedgerEntry> entries = ledger.Snapshot();
        bool isRetiring = entries.Any(static entry => entry.Kind == LedgerKind.Task && LastName(entry.Name) is "retire");
        if (Exemptions.RetiringSender.AppliesIf(isRetiring, world))
        {
            return;
        }

        _checked[ledger] = ledger.Opened;
        foreach (LedgerEntry entry in entries)
        {
            if (PurposeOf(entry) is { } purpose && !_seen.TryAdd((entry.Kind, purpose), entry) && !cluster.IsOfWorkload(entry))
            {
                world.Fail(ViolationClass.Leak, "leak.duplicate", $"{machine.Name} has both {_seen[(entry.Kind, purpose)]} and {entry}");
            }
        }
    }

    /// <summary>A peer's new connection replaces its old one, which may be half open and would stay until its idle timeout.</summary>
    public void CheckAccepted(ClusterNode node)
    {
        var peers = new HashSet<NodeId>();
        foreach (InboundConnection accepted in node.Replica?.ListAccepted() ?? [])
        {
            if (accepted is { Peer: { } peer, Connection: SimulatedConnection { IsOpen: true } } && !peers.Add(peer))
            {
                world.Fail(ViolationClass.Leak, "leak.duplicate", $"n{node.Id} holds two accepted connections of n{peer}");
            }
        }
    }

    /// <summary>Returns null where duplicates are legal: there is a task for each accepted connection, and for each seed.</summary>
    private static string? PurposeOf(LedgerEntry entry) => entry.Kind switch
    {
        LedgerKind.Task when LastName(entry.Name) is not ("connection" or "client.write" or "seed") => entry.Name,
        LedgerKind.Connection when LastName(entry.CreatedBy) is "send" => entry.CreatedBy,
        _ => null,
    };

    private static ReadOnlySpan<char> LastName(string path) => path.AsSpan(path.LastIndexOf('/') + 1);
}
