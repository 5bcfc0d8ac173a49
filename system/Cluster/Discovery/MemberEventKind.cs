namespace SimGraph.Cluster.Discovery;

/// <summary>The kinds of events that an observer of the members receives.</summary>
public enum MemberEventKind
{
    /// <summary>The member became known.</summary>
    Joined,

    /// <summary>The member responds, for the first time or after a silence.</summary>
    Alive,

    /// <summary>The member is missing heartbeats.</summary>
    Suspect,

    /// <summary>The member has failed.</summary>
    Dead,

    /// <summary>The member was removed from the table, usually after a long silence.</summary>
    Removed,

    /// <summary>A newer boot of the member is known, at the same addresses. It must respond again to count as alive.</summary>
    Restarted,

    /// <summary>A newer boot of the member is known, at other addresses. It must respond again to count as alive.</summary>
    AddressChanged,

    /// <summary>The member's role, term or priority changed.</summary>
    Updated,

    /// <summary>A process that claims to be this member is refused: an older boot, or another machine with the same identity.</summary>
    Fenced,

    /// <summary>
    /// Another process has this node's identity, with the same or a newer epoch. Other members refuse this node, so it must stop. Reported
    /// once.
    /// </summary>
    SelfFenced,

    /// <summary>The observer was too slow and missed events, so it must reread all members.</summary>
    Overflow,
}
