namespace SimGraph.Storage.Log;

/// <summary>The type of a <see cref="LogEntry"/>'s payload. Values are part of the on-disk and wire formats.</summary>
public enum LogEntryKind : byte
{
    /// <summary>An empty entry that a new leader commits to learn the commit index.</summary>
    NoOperation = 0,

    /// <summary>A command for the state machine.</summary>
    Command = 1,

    /// <summary>A cluster configuration, which takes effect as soon as it is appended.</summary>
    Membership = 2,

    /// <summary>A command that deletes a node with any number of edges. Older programs refuse the kind, so they cannot diverge.</summary>
    UnboundedCommand = 3,

    /// <summary>An empty entry that continues the first unfinished index of the graph.</summary>
    IndexStep = 4,
}
