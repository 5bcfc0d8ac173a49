namespace SimGraph.Rules.Calls;

/// <summary>Asks a server whether one call changes rows. The client does not notice.</summary>
internal interface IWriteProbe
{
    /// <summary>What the server receives in place of the call.</summary>
    byte[] Request { get; }

    /// <summary>Valid after the whole answer.</summary>
    bool HasWritten { get; }

    /// <summary>Receives the next bytes of the server, and returns those that answer the client.</summary>
    byte[] Filter(ReadOnlySpan<byte> bytes);
}
