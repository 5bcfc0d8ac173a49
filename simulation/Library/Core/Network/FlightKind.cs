namespace SimGraph.Simulation.Network;

/// <summary>The kinds of segment on a connection.</summary>
internal enum FlightKind
{
    /// <summary>The last step of the handshake, after which the connection can be accepted.</summary>
    Established,

    Data,

    /// <summary>The sender completed its writes.</summary>
    End,

    Reset,
}
