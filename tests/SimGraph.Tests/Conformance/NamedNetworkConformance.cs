// What the network seam promises about names: neither the name service nor a dead host among several decides whether, or how long, a
// caller waits.

using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>Connecting to names and listening on them.</summary>
public abstract class NamedNetworkConformance
{
    private const string Name = "service.test";
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(200);

    /// <summary>Runs a body, and fails if it fails or does not end. Listeners have a backlog of one connection.</summary>
    protected abstract Task RunAsync(Func<NamedHosts, Task> body);

    [Fact]
    public Task A_connect_whose_lookup_is_not_answered_ends_with_its_token() => RunAsync(async hosts =>
    {
        hosts.SilenceNames();
        using var limit = Deadline.After(hosts.Client.Clock, Patience, CancellationToken.None);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            async () => await hosts.Client.Network.ConnectAsync(new NetworkAddress(Name, 1), limit.Token));
    });

    [Fact]
    public Task A_listen_whose_lookup_is_not_answered_ends_with_its_token() => RunAsync(async hosts =>
    {
        hosts.SilenceNames();
        using var limit = Deadline.After(hosts.Servers[0].Clock, Patience, CancellationToken.None);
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
    public Task A_host_that_refuses_does_not_hide_the_next() => RunAsync(async hosts =>
    {
        await using IListener listener = await hosts.Servers[1].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[1], 0), CancellationToken.None);
        hosts.SetName(Name, [.. hosts.Hosts]);
        await ConnectAsync(hosts, listener);
    });

    [Fact]
    public Task A_host_that_does_not_answer_does_not_hide_the_next() => RunAsync(async hosts =>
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
    public Task A_connect_to_hosts_that_do_not_answer_ends_with_its_token() => RunAsync(async hosts =>
    {
        await using IListener first = await hosts.Servers[0].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[0], 0), CancellationToken.None);
        int port = first.LocalAddress.Port;
        await using IListener second = await hosts.Servers[1].Network.ListenAsync(
            new NetworkAddress(hosts.Hosts[1], port), CancellationToken.None);
        List<IConnection> queued = [.. await FillAsync(hosts, first), .. await FillAsync(hosts, second)];
        hosts.SetName(Name, [.. hosts.Hosts]);
        using var limit = Deadline.After(hosts.Client.Clock, 3 * Patience, CancellationToken.None);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            async () => await hosts.Client.Network.ConnectAsync(new NetworkAddress(Name, port), limit.Token));
        foreach (IConnection connection in queued)
        {
            await connection.DisposeAsync();
        }
    });

    /// <summary>Well before the operating system gives the first host up, which takes two minutes.</summary>
    private static async Task ConnectAsync(NamedHosts hosts, IListener listener)
    {
        using var limit = Deadline.After(hosts.Client.Clock, TimeSpan.FromSeconds(20), CancellationToken.None);
        await using IConnection near = await hosts.Client.Network.ConnectAsync(
            new NetworkAddress(Name, listener.LocalAddress.Port), limit.Token);
        await using IConnection far = await listener.AcceptAsync(limit.Token);
        Assert.Equal(near.LocalAddress.Port, far.RemoteAddress.Port);
    }

    /// <summary>Fills a listener's backlog: from then on its host answers no connect.</summary>
    private static async Task<List<IConnection>> FillAsync(NamedHosts hosts, IListener listener)
    {
        var queued = new List<IConnection>();
        for (int attempt = 1; ; attempt++)
        {
            Assert.True(queued.Count < 100, "the backlog has no bound");
            using var giveUp = new CancellationTokenSource();
            ValueTask<IConnection> connecting = hosts.Client.Network.ConnectAsync(listener.LocalAddress, giveUp.Token);
            await hosts.Client.Clock.DelayAsync(Patience, CancellationToken.None);
            giveUp.Cancel();
            try
            {
                queued.Add(await connecting);
            }
            catch (OperationCanceledException)
            {
                // Linux queues two connections. On a slow machine they can be cancelled too, but still keep their places.
                if (attempt > 2)
                {
                    return queued;
                }
            }
        }
    }
}
