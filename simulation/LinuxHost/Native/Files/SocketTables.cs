using System.Buffers.Binary;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Generates the tables of /proc/net, in which scripts and wait strategies look for a port.</summary>
internal static class SocketTables
{
    private const string Heading = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
    private const int Established = 1, Connecting = 2, Unconnected = 7, Listening = 10;

    /// <summary>Lists the sockets of one protocol for which any process of the machine has a descriptor.</summary>
    public static string Describe<TSocket>(NativeProgram program, bool isV6)
        where TSocket : HostedSocket
    {
        IEnumerable<(TSocket Socket, NativeProcess Process)> sockets =
            from process in program.Processes
            from socket in ProcessFiles.OpenFilesOf(process).OfType<TSocket>()
            where socket.IsV6 == isV6 && StateOf(socket) is not null
            select (socket, process);
        return Heading + string.Concat(
            sockets.DistinctBy(static one => one.Socket).Select(static (one, index) => RowOf(index, one.Socket, one.Process)));
    }

    private static int? StateOf(HostedSocket socket) => socket switch
    {
        TcpSocket { IsListening: true } => Listening,
        TcpSocket { IsConnecting: true } => Connecting,
        { IsConnected: true } => Established,
        UdpSocket { LocalPort: > 0 } => Unconnected,
        _ => null,
    };

    private static string RowOf(int index, HostedSocket socket, NativeProcess process)
    {
        string local = $"{DigitsOf(socket.LocalAddress, socket.IsV6)}:{socket.LocalPort:X4}";
        string remote = $"{DigitsOf(socket.RemoteAddress, socket.IsV6)}:{socket.RemotePort:X4}";
        return $"{index,4}: {local} {remote} {StateOf(socket):X2} 00000000:{socket.Available:X8} 00:00000000 00000000 "
            + $"{process.Credentials.User.Effective,5}        0 {NativeFiles.Of(process.Program).NumberOf(socket)} 1 0000000000000000\n";
    }

    // Linux prints each word of an address in the byte order of the processor.
    private static string DigitsOf(uint address, bool isV6) => address switch
    {
        _ when !isV6 => $"{BinaryPrimitives.ReverseEndianness(address):X8}",
        0 => "00000000000000000000000000000000",
        MachineAddresses.LoopbackV6 => "00000000000000000000000001000000",
        _ => $"0000000000000000FFFF0000{DigitsOf(address, isV6: false)}",
    };
}
