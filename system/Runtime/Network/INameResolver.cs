namespace SimGraph.Runtime.Network;

/// <summary>
/// Resolves a name to its hosts: through DNS in production, and through the simulated network in a simulation. Thread-safe.
/// </summary>
public interface INameResolver
{
    /// <summary>
    /// Returns the hosts of a name: at least one, distinct, and in ordinal order so that the order of a DNS answer has no effect. An IP
    /// address resolves to itself. An unresponsive name server blocks the call until the token is cancelled, so pass a token with a
    /// timeout.
    /// </summary>
    /// <exception cref="NetworkException">The name does not resolve (<see cref="NetworkError.Unreachable"/>).</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    ValueTask<IReadOnlyList<string>> ResolveAsync(string name, CancellationToken cancellationToken);
}
