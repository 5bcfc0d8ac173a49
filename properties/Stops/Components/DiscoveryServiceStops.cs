using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops discovery while it starts, announces itself, probes its peers, or answers them.</summary>
internal sealed class DiscoveryServiceStops : DatabaseSubject
{
    public override string Name => "DiscoveryService";

    public override TimeSpan Bound => 2 * Options(3).StopLimit;

    public override string BoundNote => "2 × `StopLimit`";

    public override IReadOnlyList<StopFault> Faults => [.. NetworkFaults, .. PortFaults, .. DiskFaults];

    public override IReadOnlyList<string> States => ["starting", "alone", "among others", "refusals"];

    public override string MachineName => "n3";

    public override Task PrepareAsync(StopLab lab)
    {
        foreach (int id in (int[])[1, 2])
        {
            lab.BootPeer($"n{id}", async (platform, stop) =>
            {
                DiscoveryService service = Create(platform, id);
                try
                {
                    await service.StartAsync(stop);
                    await StopLab.UntilStoppedAsync(stop);
                }
                catch (OperationCanceledException) when (stop.IsCancellationRequested)
                {
                    // The stop was requested during startup.
                }

                await service.StopAsync();
            });
        }

        return Task.CompletedTask;
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) =>
        new Component(lab, Create(platform, 3, resolvesSeeds: lab.Plan.Variant % 2 == 1));

    private static DiscoveryOptions Options(int id) => new()
    {
        Self = new NodeId(id),
        ClusterId = "test",
        Address = new NetworkAddress($"n{id}", 7001),
        ListenAddress = new NetworkAddress($"n{id}", 9200),
    };

    private static DiscoveryService Create(IPlatform platform, int id, bool resolvesSeeds = false)
    {
        NetworkAddress[] seeds = [new("n1", 9200), new("n2", 9200)];
        ISeedSource source = resolvesSeeds ? new DnsSeedSource(platform, seeds) : new StaticSeedSource(seeds);
        return new DiscoveryService(platform, Options(id), source);
    }

    private sealed class Component(StopLab lab, DiscoveryService service) : StopComponent
    {
        public override int Operators => 1;

        public override string State => service.Members?.Count(MemberState.Alive) > 1 ? "among others" : "alone";

        public override Task StartAsync(CancellationToken cancellationToken) => service.StartAsync(cancellationToken);

        public override Task OperateAsync(int user) =>
            service.WaitForAsync(static _ => false, TimeSpan.FromHours(1), StopLab.Uncancelled);

        public override Task StopAsync(int way) => service.StopAsync();

        public override bool IsAnswer(Exception exception) => lab.Plan.Fault >= StopFault.SlowDisk && IsDiskFailure(exception);

        // The service may never have started, because it was stopped first or its disk failed.
        public override bool IsRefusal(Exception exception) =>
            exception is OperationCanceledException || (exception is InvalidOperationException && service.Members is null);
    }
}
