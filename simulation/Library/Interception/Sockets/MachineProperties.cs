using System.Net;
using System.Net.NetworkInformation;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using static SimGraph.Simulation.Interception.Sockets.MachineInterface;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The name and the sockets of the machine whose code is running. Programs search these lists for a free port.</summary>
internal sealed class MachineProperties : IPGlobalProperties
{
    public override string HostName => Dns.GetHostName();

    public override string DomainName => string.Empty;

    public override string DhcpScopeName => OnlyOnWindows(string.Empty);

    public override bool IsWinsProxy => OnlyOnWindows(false);

    public override NetBiosNodeType NodeType => NetBiosNodeType.Unknown;

    private static OpenSockets Sockets => InterceptedRun.Current.Process.Part<OpenSockets>();

    public override IPEndPoint[] GetActiveTcpListeners() =>
        [.. Sockets.Where(static one => one is TcpSocket { IsListening: true }).Select(LocalEndOf)];

    public override IPEndPoint[] GetActiveUdpListeners() =>
        [.. Sockets.Where(static one => one is UdpSocket { LocalPort: not 0 }).Select(LocalEndOf)];

    public override TcpConnectionInformation[] GetActiveTcpConnections() =>
        [.. Sockets.OfType<TcpSocket>().Where(static one => one.HasPeerAddress || one.IsConnecting).Select(static one => new Link(one))];

    public override UnicastIPAddressInformationCollection GetUnicastAddresses() => CollectionOf<UnicastIPAddressInformationCollection>(
        NetworkInterface.GetAllNetworkInterfaces().SelectMany(static one => one.GetIPProperties().UnicastAddresses));

    public override Task<UnicastIPAddressInformationCollection> GetUnicastAddressesAsync() => Task.FromResult(GetUnicastAddresses());

    public override IAsyncResult BeginGetUnicastAddresses(AsyncCallback? callback, object? state) =>
        TaskToAsyncResult.Begin(GetUnicastAddressesAsync(), callback, state);

    public override UnicastIPAddressInformationCollection EndGetUnicastAddresses(IAsyncResult asyncResult) =>
        TaskToAsyncResult.End<UnicastIPAddressInformationCollection>(asyncResult);

    public override TcpStatistics GetTcpIPv4Statistics() => throw RefuseStatistics();

    public override TcpStatistics GetTcpIPv6Statistics() => throw RefuseStatistics();

    public override UdpStatistics GetUdpIPv4Statistics() => throw RefuseStatistics();

    public override UdpStatistics GetUdpIPv6Statistics() => throw RefuseStatistics();

    public override IcmpV4Statistics GetIcmpV4Statistics() => throw RefuseStatistics();

    public override IcmpV6Statistics GetIcmpV6Statistics() => throw RefuseStatistics();

    public override IPGlobalStatistics GetIPv4GlobalStatistics() => throw RefuseStatistics();

    public override IPGlobalStatistics GetIPv6GlobalStatistics() => throw RefuseStatistics();

    private static IPEndPoint LocalEndOf(HostedSocket socket) =>
        SocketAddresses.EndPointOf(socket.IsV6, socket.LocalAddress, socket.LocalPort);

    private sealed class Link(TcpSocket socket) : TcpConnectionInformation
    {
        public override IPEndPoint LocalEndPoint { get; } = LocalEndOf(socket);

        public override IPEndPoint RemoteEndPoint { get; } =
            SocketAddresses.EndPointOf(socket.IsV6, socket.RemoteAddress, socket.RemotePort);

        public override TcpState State { get; } = socket.IsConnecting ? TcpState.SynSent : socket.IsBroken ? TcpState.FinWait2
            : socket.Poll.HasFlag(PollEvents.ReadHangUp) ? TcpState.CloseWait : TcpState.Established;
    }
}
