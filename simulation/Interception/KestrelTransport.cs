using System.Net;
using Microsoft.AspNetCore.Connections;
using SimGraph.Runtime.Network;

namespace SimGraph.Simulation.Interception;

/// <summary>Lets Kestrel listen on the simulated network. Other machines reach every port, even one of <c>localhost</c>.</summary>
internal sealed class KestrelTransport(INetwork network) : IConnectionListenerFactory
{
    private readonly HashSet<int> _portsOfLocalhost = [];

    public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        // Kestrel binds localhost once for each version of IP, and accepts that the second is missing.
        bool IsSecondOfLocalhost(IPEndPoint one) => one.Address.Equals(IPAddress.IPv6Loopback) && _portsOfLocalhost.Remove(one.Port);
        if (endpoint is not IPEndPoint address || IsSecondOfLocalhost(address))
        {
            throw new NotSupportedException($"a simulated machine has one address, and cannot listen on {endpoint}");
        }

        try
        {
            IListener listener = await network.ListenAsync(new NetworkAddress("*", address.Port), cancellationToken);
            _portsOfLocalhost.UnionWith(address.Address.Equals(IPAddress.Loopback) ? [address.Port] : []);
            return new Listener(listener, new IPEndPoint(address.Address, listener.LocalAddress.Port));
        }
        catch (NetworkException failure) when (failure.Error == NetworkError.AddressInUse)
        {
            throw new AddressInUseException(failure.Message, failure);
        }
    }

    private sealed class Listener(IListener listener, IPEndPoint local) : IConnectionListener
    {
        private int _accepted;

        public EndPoint EndPoint => local;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            while (true)
            {
                try
                {
                    return new KestrelConnection(await listener.AcceptAsync(cancellationToken), $"{local.Port}-{++_accepted}");
                }
                catch (ObjectDisposedException)
                {
                    return null;
                }
                catch (NetworkException)
                {
                    // Kestrel's own transport also accepts again after an error.
                }
            }
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) => listener.DisposeAsync();

        public ValueTask DisposeAsync() => listener.DisposeAsync();
    }
}
