namespace SimGraph.Shipped;

/// <summary>The scripted part of a run. Random faults would rarely create these situations.</summary>
public enum IncidentKind
{
    /// <summary>The last node joins the others, and one of those is removed.</summary>
    Membership,

    /// <summary>A node loses its disk, and can then reach only the nodes that lack its latest writes.</summary>
    WipedDisk,

    /// <summary>The cluster is created again, but one node still has its old folder.</summary>
    StaleFolder,

    /// <summary>All nodes restart on another port.</summary>
    NewAddresses,

    /// <summary>Names do not resolve, resolve late, or have a dead first address.</summary>
    BadDns,

    /// <summary>Servers start with the wrong id, the wrong cluster, or files that cannot be examined.</summary>
    WrongStarts,

    /// <summary>Unusual HTTP requests, peers that stall, and a log whose reader blocks.</summary>
    BadClients,

    /// <summary>The machine of a leader is suspended for longer than its lease.</summary>
    Suspension,

    /// <summary>A few hundred commands have more bytes than the log may keep in memory.</summary>
    LargeCommands,
}
