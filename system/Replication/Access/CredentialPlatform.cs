using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Randomness;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Replication.Access;

/// <summary>A platform whose network presents a credential on each connection that it opens.</summary>
internal sealed class CredentialPlatform(IPlatform inner, Credential credential) : IPlatform, INetwork, IFallibleNetwork
{
    public IPlatform Inner => inner;

    public INetwork Network => this;

    public string MachineName => inner.MachineName;

    public TimeProvider Clock => inner.Clock;

    public IMessageSockets Messaging => inner.Messaging;

    public IDisk Disk => inner.Disk;

    public ITaskHost Tasks => inner.Tasks;

    public IRandomSource Random => inner.Random;

    public IProbes Probes => inner.Probes;

    public ILoggerFactory Logging => inner.Logging;

    public INameResolver Names => inner.Names;

    public ValueTask<IListener> ListenAsync(NetworkAddress address, CancellationToken cancellationToken) =>
        inner.Network.ListenAsync(address, cancellationToken);

    public async ValueTask<IConnection> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken) =>
        (await TryConnectAsync(address, cancellationToken)).GetOrThrow();

    public ValueTask<Fallible<IConnection>> TryConnectAsync(NetworkAddress address, CancellationToken cancellationToken) =>
        credential.ConnectAsync(inner, address, cancellationToken);
}
