// A credential is presented by the network, as a certificate is under TLS. So it covers every connection that a component opens, whichever
// protocol follows.

using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Access;

/// <summary>What a process presents to the nodes of a cluster that requires tokens. Immutable; its text form hides the secret.</summary>
public abstract class Credential
{
    private protected Credential()
    {
    }

    /// <summary>A bearer token from the nodes' token file. Without TLS, it crosses the network in clear text.</summary>
    /// <exception cref="ArgumentException">The token is empty, or longer than 1 KiB.</exception>
    public static Credential FromToken(string token) => new BearerToken(token);

    /// <summary>Returns a platform that presents this credential, and no other, on each connection that it opens.</summary>
    public IPlatform PresentedOn(IPlatform platform)
    {
        ArgumentNullException.ThrowIfNull(platform);
        return new CredentialPlatform(platform is CredentialPlatform other ? other.Inner : platform, this);
    }

    /// <summary>Opens a connection on a plain platform, and presents the credential. Leaves nothing open when it fails.</summary>
    internal virtual async ValueTask<Fallible<IConnection>> ConnectAsync(
        IPlatform platform, NetworkAddress address, CancellationToken cancellationToken)
    {
        Fallible<IConnection> connected = await FallibleConnect.TryAsync(platform.Network, address, cancellationToken);
        if (connected.Failure is not null)
        {
            return connected;
        }

        try
        {
            await PresentAsync(platform, connected.Value, address, cancellationToken);
            return connected;
        }
        catch (Exception exception) when (exception is OperationCanceledException || ConnectionFailure.IsExpected(exception))
        {
            connected.Value.Abort();
            await connected.Value.DisposeAsync();
            return exception;
        }
    }

    private protected abstract ValueTask PresentAsync(
        IPlatform platform, IConnection connection, NetworkAddress address, CancellationToken cancellationToken);
}
