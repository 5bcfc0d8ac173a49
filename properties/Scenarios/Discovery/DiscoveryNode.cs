using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Discovery;

/// <summary>A node under test, or a clone of one.</summary>
internal sealed class DiscoveryNode(World world, DiscoveryTruth truth, Machine machine, DiscoveryPlan plan, NodeId id)
{
    /// <summary>The port of seed nodes. In most runs, other nodes use a new port at every boot.</summary>
    public const int SeedPort = 9200;

    /// <summary>The DNS name of the first node.</summary>
    public const string Name = "seed.discovery.test";

    private const string ClusterId = "test";
    private const int QueryMillisecondsMax = 20_000;
    private const int UpdateMillisecondsMax = 3_000;
    private const int ConnectionsMax = 128;

    private int _boots;

    public Machine Machine => machine;

    /// <summary>An operator may give a wiped node a new identity.</summary>
    public NodeId Id { get; set; } = id;

    /// <summary>Whether other nodes use this one as a seed.</summary>
    public bool IsSeed { get; init; }

    public IReadOnlyList<NetworkAddress> Seeds { get; init; } = [];

    public bool UsesNames { get; init; }

    /// <summary>Whether it has lost its disk under its present identity.</summary>
    public bool IsWiped { get; set; }

    /// <summary>The running service; null while the machine is off or it has not started.</summary>
    public DiscoveryService? Service { get; private set; }

    public DiscoveryWatch? Watch { get; private set; }

    private int PortOffset => plan.KeepsAddresses ? 0 : _boots;

    public void Boot()
    {
        Service = null;
        Watch = null;
        machine.Boot(RunAsync);
    }

    public void Crash()
    {
        machine.Crash();
        Ended();
    }

    public async Task StopAsync()
    {
        await machine.StopAsync(plan.StopLimit);
        Ended();
    }

    public void Ended()
    {
        truth.Ended(machine);
        Service = null;
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _boots++;
        Random chance = platform.Random.Get("program");
        if (chance.Next(4) == 0)
        {
            await StartAndStopAsync(platform);
        }

        var watch = new DiscoveryWatch(world, platform.Probes, truth, machine, plan, Options());
        var service = new DiscoveryService(platform, Options(), CreateSeeds(platform), watch);
        try
        {
            await service.StartAsync(stop);
            truth.Started(machine, service.Own!);
            watch.Begin(service);
            Service = service;
            Watch = watch;

            // Repeated updates race with gossip about the earlier ones.
            for (int left = 1 + chance.Next(4); left > 0; left--)
            {
                service.UpdateSelf((MemberRole)(1 + chance.Next(3)), (ulong)_boots, chance.Next(3));
                await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(chance.Next(UpdateMillisecondsMax)), stop);
            }

            if (plan.HasQueries)
            {
                var queries = new DiscoveryQueries(world, platform, service, watch);
                await queries.ListAsync(ClusterId, CreateSeeds(platform), stop);
                await queries.ForgetDeadAsync(TimeSpan.FromMilliseconds(chance.Next(QueryMillisecondsMax)), stop);
            }

            Task stopped = stop.WhenCancelledAsync(out CancellationTokenRegistration registration);
            await stopped;
            await registration.DisposeAsync();
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            if (Service != service)
            {
                platform.Probes.Reachable("discovery.stopped-while-starting");
            }
        }

        await StopAsync(service, chance.Next(3));
        watch.HasStopped = true;
    }

    /// <summary>Stops a service while it starts. It must leak nothing, and must refuse to start again.</summary>
    private async Task StartAndStopAsync(IPlatform platform)
    {
        var watch = new DiscoveryWatch(world, platform.Probes, truth, machine, plan, Options());
        var service = new DiscoveryService(platform, Options(), CreateSeeds(platform), watch);
        Task starting = service.StartAsync(Uninterrupted.Token);
        await StopAsync(service, 1);
        try
        {
            await starting;
        }
        catch (OperationCanceledException)
        {
            platform.Probes.Reachable("discovery.stopped-while-starting");
        }

        watch.HasStopped = true;
        try
        {
            await service.StartAsync(Uninterrupted.Token);
            world.Fail(
                ViolationClass.Safety, "discovery.started-after-stop", $"{machine.Name}: a service that was stopped could be started");
        }
        catch (OperationCanceledException)
        {
            // Expected.
        }
    }

    private static async Task StopAsync(DiscoveryService service, int way)
    {
        Task first = service.StopAsync();
        if (way > 0)
        {
            await service.StopAsync();
        }

        await first;
        if (way == 2)
        {
            await service.StopAsync();
        }
    }

    private DiscoveryOptions Options() => DiscoveryOptionRanges.Service.Apply(BaseOptions(), plan.Options);

    private DiscoveryOptions BaseOptions() => new()
    {
        Self = Id,
        ClusterId = ClusterId,
        Address = new NetworkAddress(machine.Name, 7000 + PortOffset),
        ListenAddress = new NetworkAddress(machine.Name, IsSeed ? SeedPort : SeedPort + PortOffset),
        Table = plan.Table,
        ConnectionsMax = plan.HasFewConnections ? plan.Nodes + 1 : ConnectionsMax,
    };

    private ISeedSource CreateSeeds(IPlatform platform) => UsesNames
        ? new CombinedSeedSource(new StaticSeedSource(Seeds), new DnsSeedSource(platform, [new NetworkAddress(Name, SeedPort)]))
        : new StaticSeedSource(Seeds);
}
