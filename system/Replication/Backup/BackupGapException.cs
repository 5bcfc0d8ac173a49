using System.Collections.Immutable;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Backup;

/// <summary>
/// No member has served the entries that follow a backup's end, and some have discarded them. The backup stays valid, but a new one needs
/// its own folder.
/// </summary>
public sealed class BackupGapException(string message) : BackupException(message)
{
    /// <summary>The members that did not answer, or have not caught up. They may have the entries, so a later call may succeed.</summary>
    public ImmutableArray<NetworkAddress> Unavailable { get; init; } = [];
}
