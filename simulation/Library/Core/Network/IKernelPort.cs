namespace SimGraph.Simulation.Network;

/// <summary>The listening sockets of a hosted program on one port. A route holds the IP addresses of a connect.</summary>
internal interface IKernelPort
{
    /// <summary>False refuses the connect.</summary>
    bool Accepts(object? route);

    /// <summary>False ignores the connect, which is then retried.</summary>
    bool HasRoom(object? route);

    /// <summary>Takes a connection whose handshake has completed.</summary>
    void Admit(SimulatedConnection end);
}
