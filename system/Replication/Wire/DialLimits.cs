namespace SimGraph.Replication.Wire;

/// <summary>Limits of one attempt to connect.</summary>
/// <param name="Connect">Timeout for connecting.</param>
/// <param name="Handshake">Timeout for the handshake that follows.</param>
/// <param name="PayloadMax">Largest payload to accept once the handshake is done.</param>
internal readonly record struct DialLimits(TimeSpan Connect, TimeSpan Handshake, int PayloadMax);
