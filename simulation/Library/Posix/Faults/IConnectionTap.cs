using SimGraph.Simulation.Network;

namespace SimGraph.Posix.Faults;

/// <summary>Sees both directions of a TCP connection, as a proxy does.</summary>
internal interface IConnectionTap
{
    /// <summary>Whether an end cannot read what has arrived.</summary>
    bool Holds(SimulatedConnection receiver);

    /// <summary>Receives what the next bytes of the client carry in encrypted form.</summary>
    void OnPlaintext(byte[] plaintext);

    /// <summary>Called once for all bytes, during the send. Returns true if they are not to be transmitted.</summary>
    bool Intercepts(SimulatedConnection sender, ReadOnlySpan<byte> bytes);
}
