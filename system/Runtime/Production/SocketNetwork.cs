// The production implementation of INetwork, over TCP sockets. Every kernel error becomes a NetworkException and every cancellation an
// OperationCanceledException, and neither leaves a socket open. Names are resolved here rather than by the socket, which would ignore
// cancellation. Address reuse: on Unix the runtime sets SO_REUSEADDR, which lets a restarted server bind while old connections linger in
// TIME_WAIT but still refuses a second listener. Windows would admit a second listener, so exclusive use is requested there.

using System.Net;
using System.Net.Sockets;
using SimGraph.Runtime.Network;

namespace SimGraph.Runtime.Production;

/// <summary>Byte-stream connections over TCP.</summary>
public sealed class SocketNetwork : INetwork
{
    private readonly INameResolver _names;
    private readonly TimeProvider _clock;
    private readonly int _backlog;

    /// <param name="backlog">Connections a listener holds before they are accepted; the kernel may lower it. Further connects
    /// wait.</param>
    public SocketNetwork(int backlog = 512)
        : this(new DnsNameResolver(), TimeProvider.System, backlog)
    {
    }

    /// <param name="names">Resolves host names to IP addresses, for both connecting and listening.</param>
    /// <param name="clock">Times the head start that each host of a name gets before the next is also tried.</param>
    /// <param name="backlog">Connections a listener holds before they are accepted; the kernel may lower it. Further connects
    /// wait.</param>
    public SocketNetwork(INameResolver names, TimeProvider clock, int backlog = 512)
    {
        ArgumentNullException.ThrowIfNull(names);
        ArgumentNullException.ThrowIfNull(clock);
        ArgumentOutOfRangeException.ThrowIfLessThan(backlog, 1);
        _names = names;
        _clock = clock;
        _backlog = backlog;
    }

    /// <summary>
    /// Starts listening. The host is <c>*</c> for all local addresses of both families, an IP address, or a name with at least one local
    /// address, of which the first is used.
    /// </summary>
    /// <inheritdoc cref="INetwork.ListenAsync"/>
    public async ValueTask<IListener> ListenAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        SocketException? notHere = null;
        foreach (IPAddress local in await ResolveLocalAsync(address, cancellationToken))
        {
            try
            {
                return Listen(local, address);
            }
            catch (SocketException failure)
                when (failure.SocketErrorCode is SocketError.AddressNotAvailable or SocketError.AddressFamilyNotSupported)
            {
                notHere ??= failure;
            }
            catch (SocketException failure)
            {
                throw SocketErrors.OfListen(address, failure);
            }
        }

        throw SocketErrors.OfListen(address, notHere ?? new SocketException((int)SocketError.HostNotFound));
    }

    /// <inheritdoc/>
    public ValueTask<IConnection> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken) =>
        ConnectionRace.ConnectAsync(_names, _clock, address, (host, token) => ConnectAsync(host, address, token), cancellationToken);

    /// <summary>
    /// The first address of a host, in the order of the operating system; <c>*</c> stands for every address of this machine.
    /// </summary>
    /// <exception cref="SocketException">The name does not resolve.</exception>
    public static async Task<IPAddress> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        if (host == "*")
        {
            return AnyAddress;
        }

        if (IPAddress.TryParse(host, out IPAddress? parsed))
        {
            return parsed;
        }

        IPAddress[] resolved = await Dns.GetHostAddressesAsync(host, cancellationToken).WaitAsync(cancellationToken);
        return resolved.Length > 0 ? resolved[0] : throw new SocketException((int)SocketError.HostNotFound);
    }

    private static IPAddress AnyAddress => Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any;

    private async ValueTask<IReadOnlyList<IPAddress>> ResolveLocalAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        if (address.Host == "*")
        {
            return [AnyAddress];
        }

        try
        {
            IReadOnlyList<string> hosts = ConnectionRace.InTurn(await _names.ResolveAsync(address.Host, cancellationToken));
            return [.. hosts.Where(static host => IPAddress.TryParse(host, out _)).Select(IPAddress.Parse)];
        }
        catch (NetworkException failure)
        {
            throw new NetworkException(failure.Error, $"listen on {address}: {failure.Message}", failure);
        }
    }

    private SocketListener Listen(IPAddress local, NetworkAddress address)
    {
        Socket? socket = null;
        try
        {
            socket = new Socket(local.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (local.AddressFamily == AddressFamily.InterNetworkV6)
            {
                socket.DualMode = local.Equals(IPAddress.IPv6Any);
            }

            if (OperatingSystem.IsWindows())
            {
                socket.ExclusiveAddressUse = true;
            }

            socket.Bind(new IPEndPoint(local, address.Port));
            socket.Listen(_backlog);
            var listener = new SocketListener(socket, address.Host);
            socket = null;
            return listener;
        }
        finally
        {
            socket?.Dispose();
        }
    }

    private static async ValueTask<IConnection> ConnectAsync(string host, NetworkAddress address, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Socket? socket = null;
        try
        {
            if (!IPAddress.TryParse(host, out IPAddress? remote))
            {
                throw new SocketException((int)SocketError.HostNotFound);
            }

            socket = new Socket(remote.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(new IPEndPoint(remote, address.Port), cancellationToken);
            if (Equals(socket.LocalEndPoint, socket.RemoteEndPoint))
            {
                // On loopback, TCP connects a socket to itself if the kernel happens to assign the unused target port as the source port.
                throw new SocketException((int)SocketError.ConnectionRefused);
            }

            var connection = new SocketConnection(socket, address);
            socket = null;
            return connection;
        }
        catch (SocketException failure)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw SocketErrors.OfConnect(address with { Host = host }, failure);
        }
        finally
        {
            socket?.Dispose();
        }
    }
}
