using SimGraph.Runtime;
using SimGraph.Runtime.Production;

namespace SimGraph.Tests.Conformance;

[LinuxOnly(
    "other TCP stacks treat a full backlog, data before a reset and the reuse of an address differently",
    nameof(A_full_backlog_makes_connects_wait_until_they_are_cancelled_or_the_listener_accepts),
    nameof(Bytes_and_end_of_stream_that_arrived_before_a_reset_can_still_be_read),
    nameof(The_address_of_a_disposed_listener_can_be_reused_while_its_connection_is_open))]
public sealed class RealNetworkConformance : NetworkConformance
{
    protected override int Backlog => 64;

    protected override int LargeTransferBytes => 32 * 1024 * 1024;

    protected override string HostOf(IPlatform platform) => "127.0.0.1";

    protected override Task RunAsync(Func<IPlatform, IPlatform, Task> body)
    {
        var network = new SocketNetwork(Backlog);
        return Task.Run(() => body(new LoopbackPlatform("server", network), new LoopbackPlatform("client", network)));
    }
}
