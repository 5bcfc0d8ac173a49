using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;

namespace SimGraph.Replication.Access;

/// <summary>Checks and records the requests of one client connection. Thread-safe.</summary>
internal interface IClientPermit
{
    /// <summary>True if the client's token is no longer valid, so that its connection must end.</summary>
    bool IsRevoked { get; }

    /// <summary>Returns the refusal of a request, or null if it may be served. Waits only to record a change, and never throws.</summary>
    Task<PreparedAnswer?> CheckAsync(ClientRequest request);

    /// <summary>Receives each response. Does not block, because the event loop calls it.</summary>
    void Answered(in ClientResponse response);
}
