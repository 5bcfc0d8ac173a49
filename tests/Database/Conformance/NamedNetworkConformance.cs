// Neither an unresponsive name service nor one dead host among several may keep a caller waiting: the caller's token decides how long it
// waits.

using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>The contract for connecting to and listening on host names.</summary>
public abstract class NamedNetworkConformance
{
    private const string Name = "service.test";
    private static readonly TimeSpan ShortWait = TimeSpan.FromMilliseconds(200);

    /// <summary>Runs the body, and fails if it throws or hangs. Listeners have a backlog of one connection.</summary>
    protected abstract Task RunAsync(Func<NamedHosts, Task> body);

    [Fact]
    public Task A_connect_with_an_unanswered_lookup_can_be_cancelled() => RunAsync(async hosts =>
    {
        hosts.SilenceNames();
        using var limit = Deadline.After(hosts.Client.Clock, ShortWait, CancellationToken.None);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            async () => await hosts.Client.Network.ConnectAsync(new NetworkAddress(Name, 1), limit.Token));
    });

    [Fact]
    public Task A_listen_with_an_unanswered_lookup_can_be_cancelled() => RunAsync(async hosts =>
    {
        hosts.SilenceNames();
        using var limit = Deadline.After(hosts.Servers[0].Clock, ShortWait, CancellationToken.None);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            async () => await hosts.Servers[0].Network.ListenAsync(new NetworkAddress(Name, 0), limit.Token));
    });

    [Fact]
    public Task A_name_can_be_listened_on_and_connected_to() => RunAsync(async hosts =>
    {
        hosts.SetName(Name, [hosts.Hosts[0]]);
        await using IListener listener = await hosts.Servers[0].Network.ListenAsync(new NetworkAddress(Name, 0), CancellationToken.None);
        var address = new NetworkAddress(Name, listener.LocalAddress.Port);
        await using IConnection near = await hosts.Client.Network.ConnectAsync(address, CancellationToken.None);
        await using IConnection far = await listener.AcceptAsync(CancellationToken.None);
        Assert.Equal(address, near.RemoteAddress);
    });

    [Fact]
    public Task A_connect_tries_the_next_host_if_one_refuses() => RunAsync(async hosts =>
    {
        await using IListener listener = await hosts.Servers[1].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[1], 0), CancellationToken.None);
        hosts.SetName(Name, [.. hosts.Hosts]);
        await ConnectAsync(hosts, listener);
    });

    [Fact]
    public Task A_connect_tries_the_next_host_if_one_does_not_answer() => RunAsync(async hosts =>
    {
        await using IListener silent = await hosts.Servers[0].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[0], 0), CancellationToken.None);
        List<IConnection> queued = await FillAsync(hosts, silent);
        await using IListener listener = await hosts.Servers[1].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[1], silent.LocalAddress.Port), CancellationToken.None);
        hosts.SetName(Name, [.. hosts.Hosts]);
        await ConnectAsync(hosts, listener);
        foreach (IConnection connection in queued)
        {
            await connection.DisposeAsync();
        }
    });

    [Fact]
    public Task A_name_whose_hosts_all_refuse_is_refused() => RunAsync(async hosts =>
    {
        int port;
        await using (IListener listener = await hosts.Servers[0].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[0], 0), CancellationToken.None))
        {
            port = listener.LocalAddress.Port;
        }

        hosts.SetName(Name, [.. hosts.Hosts]);
        NetworkException failure = await Assert.ThrowsAsync<NetworkException>(
            async () => await hosts.Client.Network.ConnectAsync(new NetworkAddress(Name, port), CancellationToken.None));
        Assert.Equal(NetworkError.Refused, failure.Error);
        Assert.Contains(Name, failure.Message, StringComparison.Ordinal);
    });

    [Fact]
    public Task A_connect_to_unresponsive_hosts_can_be_cancelled() => RunAsync(async hosts =>
    {
        await using IListener first = await hosts.Servers[0].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[0], 0), CancellationToken.None);
        int port = first.LocalAddress.Port;
        await using IListener second = await hosts.Servers[1].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[1], port), CancellationToken.None);
        List<IConnection> queued = [.. await FillAsync(hosts, first), .. await FillAsync(hosts, second)];
        hosts.SetName(Name, [.. hosts.Hosts]);
        using var limit = Deadline.After(hosts.Client.Clock, 3 * ShortWait, CancellationToken.None);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            async () => await hosts.Client.Network.ConnectAsync(new NetworkAddress(Name, port), limit.Token));
        foreach (IConnection connection in queued)
        {
            await connection.DisposeAsync();
        }
    });

    /// <summary>Must connect well before the operating system times out on the first host, which takes two minutes.</summary>
    private static async Task ConnectAsync(NamedHosts hosts, IListener listener)
    {
        using var limit = Deadline.After(hosts.Client.Clock, TimeSpan.FromSeconds(20), CancellationToken.None);
        await using IConnection near = await hosts.Client.Network.ConnectAsync(
            new NetworkAddress(Name, listener.LocalAddress.Port), limit.Token);
        await using IConnection far = await listener.AcceptAsync(limit.Token);
        Assert.Equal(near.LocalAddress.Port, far.RemoteAddress.Port);
    }

    /// <summary>Fills a listener's backlog, so that its host stops answering connection attempts.</summary>
    private static async Task<List<IConnection>> FillAsync(NamedHosts hosts, IListener listener)
    {
        var queued = new List<IConnection>();
        for (int attempt = 1; ; attempt++)
        {
            Assert.True(queued.Count < 100, "the backlog has no bound");
            using var cancellation = new CancellationTokenSource();
            ValueTask<IConnection> connecting = hosts.Client.Network.ConnectAsync(listener.LocalAddress, cancellation.Token);
            await hosts.Client.Clock.DelayAsync(ShortWait, CancellationToken.None);
            cancellation.Cancel();
            try
            {
                queued.Add(await connecting);
            }
            catch (OperationCanceledException)
            {
                // Linux queues two connections. On a slow machine those can be cancelled too, but they keep their backlog slots.
                if (attempt > 2)
                {
                    return queued;
                }
            }
        }
    }
}
