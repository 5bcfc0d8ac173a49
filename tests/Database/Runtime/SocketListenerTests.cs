using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class SocketListenerTests
{
    [Fact]
    [LinuxOnly("other systems cannot shut down a listening socket")]
    public async Task A_disposed_listener_frees_its_port_although_a_starting_child_process_has_its_descriptor()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, LoopbackCluster.FreePorts(1)[0]));
        socket.Listen();
        using var copy = new SafeSocketHandle(Duplicate((int)socket.Handle), ownsHandle: true);
        Assert.False(copy.IsInvalid);
        var first = new SocketListener(socket, "127.0.0.1");
        await first.DisposeAsync();
        await using IListener second = await new SocketNetwork().ListenAsync(first.LocalAddress, TestContext.Current.CancellationToken);
        Assert.Equal(first.LocalAddress, second.LocalAddress);
    }

    [DllImport("libc", EntryPoint = "dup")]
    private static extern int Duplicate(int descriptor);
}
