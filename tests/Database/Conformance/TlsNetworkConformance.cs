using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Tests.Runtime.Tls;

namespace SimGraph.Tests.Conformance;

/// <summary>Runs the network contract against TLS over loopback.</summary>
[LinuxOnly(
    "other TCP stacks treat a full backlog, data before a reset and the reuse of an address differently",
    nameof(A_full_backlog_makes_connects_wait_until_they_are_cancelled_or_the_listener_accepts),
    nameof(Bytes_and_end_of_stream_that_arrived_before_a_reset_can_still_be_read),
    nameof(The_address_of_a_disposed_listener_can_be_reused_while_its_connection_is_open))]
[Slow]
public sealed class TlsNetworkConformance : NetworkConformance
{
    protected override int Backlog => 64;

    protected override int LargeTransferBytes => 32 * 1024 * 1024;

    protected override bool AnnouncesEnds => true;

    protected override string HostOf(IPlatform platform) => "127.0.0.1";

    protected override Task RunAsync(Func<IPlatform, IPlatform, Task> body) => Task.Run(() => RunWithCertificatesAsync(body));

    private async Task RunWithCertificatesAsync(Func<IPlatform, IPlatform, Task> body)
    {
        using var authority = new TestAuthority();
        TlsNetwork server = await OpenAsync(authority.Issue("server"));
        TlsNetwork client = await OpenAsync(authority.Issue("client"));
        await body(new LoopbackPlatform("server", server), new LoopbackPlatform("client", client));
    }

    private Task<TlsNetwork> OpenAsync(TlsOptions options) => TlsNetwork.OpenAsync(
        new SocketNetwork(Backlog), options with { PendingConnectionsMax = Backlog }, TimeProvider.System, NullLoggerFactory.Instance,
        CancellationToken.None);
}
