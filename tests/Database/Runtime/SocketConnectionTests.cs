using System.Runtime.CompilerServices;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class SocketConnectionTests
{
    // Above the size that a connection may keep, and small enough for the buffers of the kernel, so that nobody needs to read.
    private const int LargeBytes = 33 * 1024;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_idle_connection_does_not_keep_a_large_buffer_that_it_has_written()
    {
        var network = new SocketNetwork();
        await using IListener listener = await network.ListenAsync(new NetworkAddress("127.0.0.1", 0), Cancellation);
        await using IConnection writer = await network.ConnectAsync(listener.LocalAddress, Cancellation);
        await using IConnection reader = await listener.AcceptAsync(Cancellation);

        (Task writing, WeakReference buffer) = Write(writer);
        await writing;
        GC.Collect();
        Assert.False(buffer.IsAlive);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static (Task Writing, WeakReference Buffer) Write(IConnection connection)
    {
        byte[] buffer = new byte[LargeBytes];
        return (connection.WriteAsync(buffer, Cancellation).AsTask(), new WeakReference(buffer));
    }
}
