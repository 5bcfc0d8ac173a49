using Microsoft.Coyote.Random;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Replication.Discovery;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Coyote.Tests.Scenarios;

/// <summary>
/// Discovery, whose member table is shared between threads, is stopped while it is active. Afterwards it holds no resources and calls no
/// observer.
/// </summary>
public sealed class DiscoveryScenarios
{
    private const int PausesPerTimer = 20;
    private static readonly TimeSpan Long = TimeSpan.FromHours(1);

    [Fact]
    public void A_service_is_stopped_twice_while_it_starts()
    {
        CoyoteTest.Run(async _ =>
        {
            var world = new DiscoveryWorld(1);
            Task start = Task.Run(() => world.StartAsync(0));
            if (Generator.Create().NextBoolean())
            {
                await start;
            }

            Task firstStop = Task.Run(() => world.StopAsync(0));
            Task secondStop = Task.Run(() => world.StopAsync(0));
            await firstStop;
            await secondStop;
            world.Observer.HasStopped = true;
            await start;
            world.AssertNothingLeft();
        }, Sample.Of("discovery stopped while starting", 100));
    }

    [Fact, Slow]
    public void Two_services_are_stopped_while_they_discover_each_other()
    {
        int met = 0;
        int schedules = 0;
        CoyoteTest.Run(async _ =>
        {
            schedules++;
            var world = new DiscoveryWorld(2);
            await world.StartAsync(0);
            await world.StartAsync(1);
            Task time = Task.Run(() => world.DriveTimeAsync(timersMax: 12));
            if (Generator.Create().NextBoolean())
            {
                await time;
            }

            Task first = Task.Run(() => world.StopAsync(0));
            await world.StopAsync(1);
            await first;
            world.Observer.HasStopped = true;
            await time;
            world.AssertNothingLeft();
            met += world.Observer.Alive > 0 ? 1 : 0;
        }, Sample.Of("two discoveries stopped", 30));
        TestContext.Current.TestOutputHelper?.WriteLine($"in {met} schedules one node saw the other alive");
        Assert.True(met > 0, $"the nodes met in only {met} of {schedules} schedules");
    }

    private sealed class DiscoveryWorld
    {
        private readonly CoyoteSite _site = new(PausesPerTimer);
        private readonly DiscoveryService[] _services;

        internal DiscoveryWorld(int nodes)
        {
            _services = [.. Enumerable.Range(1, nodes).Select(id => new DiscoveryService(
                _site.AddMachine($"node{id}"), Options(id), new StaticSeedSource([new NetworkAddress("node1", 2)]), Observer))];
        }

        internal CountingObserver Observer { get; } = new();

        internal async Task StartAsync(int node)
        {
            try
            {
                await _services[node].StartAsync(CancellationToken.None);
            }
            catch (OperationCanceledException)
            {
                // The service was stopped before it had started.
            }
        }

        internal Task StopAsync(int node) => _services[node].StopAsync();

        internal Task DriveTimeAsync(int timersMax) => _site.DriveTimeAsync(timersMax, static () => false);

        internal void AssertNothingLeft() => _site.AssertNothingLeft();

        // Only ticks drive these scenarios: a connection timeout would turn slow schedules into failures.
        private static DiscoveryOptions Options(int id) => new()
        {
            Self = new NodeId(id),
            ClusterId = "test",
            Address = new NetworkAddress($"node{id}", 1),
            ListenAddress = new NetworkAddress($"node{id}", 2),
            DialLimit = Long,
            ExchangeLimit = Long,
            IdleLimit = Long,
            StopLimit = Long,
        };
    }

    private sealed class CountingObserver : IDiscoveryObserver
    {
        private int _alive;
        private int _stopped;

        internal int Alive => Volatile.Read(ref _alive);

        internal bool HasStopped
        {
            set => Volatile.Write(ref _stopped, value ? 1 : 0);
        }

        public void Changed(MemberEvent change)
        {
            Assert.Equal(0, Volatile.Read(ref _stopped));
            if (change.Kind == MemberEventKind.Alive)
            {
                Interlocked.Increment(ref _alive);
            }
        }
    }
}
