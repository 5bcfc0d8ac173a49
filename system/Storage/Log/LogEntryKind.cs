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
}
