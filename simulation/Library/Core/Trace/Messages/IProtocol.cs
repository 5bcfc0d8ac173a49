namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Turns the bytes of a connection into messages.</summary>
internal interface IProtocol
{
    /// <summary>The name for <see cref="TraceMessage.Protocol"/>.</summary>
    string Name { get; }

    /// <summary>Whether every request has an answer. Otherwise reports infer that from the other requests of the run.</summary>
    bool ExpectsAnswers => false;

    /// <summary>Whether requests are SQL statements, whose complete text is in their detail.</summary>
    bool IsSql => false;

    /// <summary>Returns the messages of both directions, or null if this is another protocol.</summary>
    /// <param name="client">All bytes that the end which connected has sent. They may end anywhere.</param>
    /// <param name="server">All bytes that the other end has sent.</param>
    IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server);
}
