namespace SimGraph.Replication.Access;

/// <summary>Decides who may use the ports of a node, and records their changes. Thread-safe.</summary>
internal interface IPortGuard
{
    MemberKey Key { get; }

    /// <summary>Judges the credential of a client.</summary>
    /// <param name="caller">The client.</param>
    /// <param name="permit">Checks the requests of the connection; null if they need no check.</param>
    /// <returns>Why the client is refused; null if it is admitted.</returns>
    string? Admit(Claimant caller, out IClientPermit? permit);
}
