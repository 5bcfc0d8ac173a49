// Coyote cannot kill a task. So a process that has crashed runs on until it is stopped, but nothing that it sends arrives any more, and its
// successor has a copy of its disk. A cut link works in the same way. A node sends all messages to a peer over the connection that it has
// dialled, so only that kind needs to know the other end.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Randomness;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>A machine whose connections break at their next write, once its process has crashed or their link is cut.</summary>
internal sealed class FencedPlatform(IPlatform machine, ClusterLinks links, Func<bool> hasCrashed) : IPlatform, INetwork
{
    public string MachineName => machine.MachineName;

    public TimeProvider Clock => machine.Clock;

    public INetwork Network => this;

    public IMessageSockets Messaging => machine.Messaging;

    public IDisk Disk => machine.Disk;

    public ITaskHost Tasks => machine.Tasks;

    public IRandomSource Random => machine.Random;

    public IProbes Probes => machine.Probes;

    public ILoggerFactory Logging => machine.Logging;

    public INameResolver Names => machine.Names;

    public async ValueTask<IListener> ListenAsync(NetworkAddress address, CancellationToken cancellationToken) =>
        new Listener(await machine.Network.ListenAsync(address, cancellationToken), hasCrashed);

    public async ValueTask<IConnection> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        bool IsCut() => hasCrashed() || links.IsCut(MachineName, address.Host);
        return IsCut()
            ? throw new NetworkException(NetworkError.Refused, $"{address} cannot be reached")
            : new Connection(await machine.Network.ConnectAsync(address, cancellationToken), IsCut);
    }

    private sealed class Listener(IListener inner, Func<bool> isCut) : IListener
    {
        public NetworkAddress LocalAddress => inner.LocalAddress;

        public async ValueTask<IConnection> AcceptAsync(CancellationToken cancellationToken) =>
            new Connection(await inner.AcceptAsync(cancellationToken), isCut);

        public async ValueTask DisposeAsync() => await inner.DisposeAsync();
    }

    private sealed class Connection(IConnection inner, Func<bool> isCut) : IConnection
    {
        public NetworkAddress LocalAddress => inner.LocalAddress;

        public NetworkAddress RemoteAddress => inner.RemoteAddress;

        public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken) =>
            inner.ReadAsync(buffer, cancellationToken);

        public ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
        {
            if (isCut())
            {
                inner.Abort();
            }

            return inner.WriteAsync(buffer, cancellationToken);
        }

        public void CompleteWrites() => inner.CompleteWrites();

        public void Abort() => inner.Abort();

        public async ValueTask DisposeAsync() => await inner.DisposeAsync();
    }
}
