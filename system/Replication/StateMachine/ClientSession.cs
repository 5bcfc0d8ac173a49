namespace SimGraph.Replication.StateMachine;

/// <summary>One client session: its last answered request, and its place in the LRU order.</summary>
internal sealed class ClientSession(ulong id)
{
    /// <summary>Index of the log entry that opened the session.</summary>
    public ulong Id { get; } = id;

    /// <summary>Number of the last request that was answered; 0 before the first.</summary>
    public ulong LastRequest { get; set; }

    /// <summary>Index of the last log entry that used the session.</summary>
    public ulong LastUsed { get; set; } = id;

    /// <summary>Hash of the properties above and of the last result: the session's contribution to the table's digest.</summary>
    public UInt128 Digest { get; set; }

    /// <summary>The next less recently used session.</summary>
    public ClientSession? Older { get; set; }

    /// <summary>The next more recently used session.</summary>
    public ClientSession? Newer { get; set; }
}
