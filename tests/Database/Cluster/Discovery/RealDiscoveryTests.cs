using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;
using SimGraph.Tests.Runtime.Tls;
using Xunit;

namespace SimGraph.Tests.Cluster.Discovery;

/// <summary>Runs the discovery service on real sockets, DNS, files and threads.</summary>
public sealed class RealDiscoveryTests : IDisposable
{
    private static readonly TimeSpan Timeout = RealTime.NoTimeout;
    private readonly string _root = Path.Combine(Path.GetTempPath(), $"simgraph-discovery-{Guid.NewGuid():N}");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task Two_processes_find_each_other_by_name_and_one_restarts_at_another_address_with_a_newer_epoch()
    {
        DiscoveryService first = Create(1, []);
        await first.StartAsync(Cancellation);
        ProductionPlatform platform = Platform("2");
        ISeedSource seeds = new DnsSeedSource(platform, [new NetworkAddress("localhost", first.Own!.DiscoveryAddress.Port)]);
        DiscoveryService second = new(platform, Options(2), seeds);
        await second.StartAsync(Cancellation);
        MemberSnapshot seen = await first.WaitForAsync(members => members.Count(MemberState.Alive) == 2, Timeout, Cancellation);
        Assert.Equal(1UL, seen.Find(new NodeId(2))!.Record.Epoch);
        MemberRecord before = seen.Find(new NodeId(2))!.Record;
        await second.StopAsync();

        // The kernel may assign the same port again, so the host differs too.
        DiscoveryOptions moved = Options(2) with { Address = new NetworkAddress("localhost", 7102), AdvertisedHost = "localhost" };
        DiscoveryService again = new(platform, moved, seeds);
        await again.StartAsync(Cancellation);
        seen = await first.WaitForAsync(
            members => members.Find(new NodeId(2)) is { IsHealthy: true, Record.Epoch: 2 }, Timeout, Cancellation);
        MemberRecord after = seen.Find(new NodeId(2))!.Record;
        Assert.Equal((Options(2).Address, moved.Address), (before.Address, after.Address));
        Assert.NotEqual(before.DiscoveryAddress, after.DiscoveryAddress);
        Assert.Equal(again.Own!.DiscoveryAddress, after.DiscoveryAddress);
        await Task.WhenAll(again.StopAsync(), first.StopAsync(), again.StopAsync());
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => again.StartAsync(Cancellation));
    }

    [Fact, Slow]
    public async Task Under_tls_members_find_each_other_and_a_node_without_a_trusted_certificate_never_joins()
    {
        using var authority = new TestAuthority();
        using var stranger = new TestAuthority("stranger");
        using var log = new LogLines();
        DiscoveryService first = Create(1, [], await OpenAsync(authority.Issue("1"), log));
        await first.StartAsync(Cancellation);
        NetworkAddress[] seeds = [first.Own!.DiscoveryAddress];
        DiscoveryService plain = Create(3, seeds);
        DiscoveryService foreign = Create(4, seeds, await OpenAsync(stranger.Issue("4", trusted: authority)));
        await plain.StartAsync(Cancellation);
        await log.WhenAsync("Refused");
        await foreign.StartAsync(Cancellation);
        await log.WhenAsync("CN=4");
        DiscoveryService second = Create(2, seeds, await OpenAsync(authority.Issue("2")));
        await second.StartAsync(Cancellation);
        MemberSnapshot seen = await first.WaitForAsync(members => members.Count(MemberState.Alive) == 2, Timeout, Cancellation);
        await second.WaitForAsync(members => members.Count(MemberState.Alive) == 2, Timeout, Cancellation);

        Assert.NotNull(seen.Find(new NodeId(2)));
        Assert.All(
            [first, second], service => Assert.Equal([new NodeId(1), new NodeId(2)], service.Members!.All.Select(member => member.Node)));
        Assert.All([plain, foreign], service => Assert.Equal(1, service.Members!.Count(MemberState.Alive)));
        foreach (DiscoveryService service in (DiscoveryService[])[foreign, plain, second, first])
        {
            await service.StopAsync();
        }
    }

    [Fact]
    public async Task Stop_while_starting_leaves_the_port_free()
    {
        for (int round = 0; round < 20; round++)
        {
            DiscoveryService service = Create(1, []);
            Task starting = Task.Run(() => service.StartAsync(Cancellation), Cancellation);
            await Task.WhenAll(Task.Run(service.StopAsync, Cancellation), Task.Run(service.StopAsync, Cancellation));
            await Task.WhenAny(starting);
            if (service.Own is { } own)
            {
                await Assert.ThrowsAsync<NetworkException>(
                    async () => await new SocketNetwork().ConnectAsync(own.DiscoveryAddress, Cancellation));
            }
        }
    }

    private static Task<TlsNetwork> OpenAsync(TlsOptions options, ILoggerFactory? log = null) =>
        TlsNetwork.OpenAsync(new SocketNetwork(), options, TimeProvider.System, log ?? NullLoggerFactory.Instance, Cancellation);

    private DiscoveryService Create(int id, NetworkAddress[] seeds, INetwork? network = null) =>
        new(Platform($"{id}", network), Options(id), new StaticSeedSource(seeds));

    private ProductionPlatform Platform(string folder, INetwork? network = null) =>
        new(folder, network ?? new SocketNetwork(), new FileSystemDisk(Path.Combine(_root, folder)), NullLoggerFactory.Instance);

    private static DiscoveryOptions Options(int id) => new()
    {
        Self = new NodeId(id),
        ClusterId = "test",
        Address = new NetworkAddress("127.0.0.1", 7000 + id),
        ListenAddress = new NetworkAddress("127.0.0.1", 0),
    };
}
