using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>Follows the system calls of a program on the threads that make them.</summary>
internal interface ICallResults
{
    /// <summary>A call has failed. The cause is null if no fault has touched it.</summary>
    void OnFailure(FaultMark? cause);

    /// <summary>A call has connected to a server, or has sent to it.</summary>
    void OnRequest(ConnectionCauses connection);

    /// <summary>A call has received bytes. The server is null if they come from a client.</summary>
    void OnReceived(Machine? server);

    /// <summary>A call has sent or received bytes on a connection within its machine.</summary>
    void OnLoopback(bool hasSent);
}
