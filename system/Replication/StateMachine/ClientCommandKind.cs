namespace SimGraph.Replication.StateMachine;

/// <summary>The kind of a <see cref="ClientCommand"/>. Values are part of the log and wire formats.</summary>
public enum ClientCommandKind : byte
{
    /// <summary>Never valid.</summary>
    None = 0,

    OpenSession = 1,

    /// <summary>Applies a graph command, once for each request number.</summary>
    Write = 2,
}
