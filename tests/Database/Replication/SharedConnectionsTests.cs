using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class SharedConnectionsTests
{
    private const int Clients = 12;
    private const int Writes = 10;
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly GraphCommand Create = new(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));

    [Fact]
    public void Concurrent_writers_need_one_connection()
    {
        RunResult result = SimulatedCluster.Run(
            3,
            cluster => cluster.UseAsync(async (reader, platform) =>
            {
                await WriteAsync(platform, static _ => { });
                Assert.Equal(new CountAnswer(Clients * Writes), await reader.ReadAsync(new CountNodes(), None));
            }),
            static options => options with { ClientConnectionsMax = 1 });
        Assert.True(result.Probes["client.concurrent-requests"].Hits > Clients * Writes / 2);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Each_write_is_applied_once_when_the_leader_crashes_and_connections_age(ulong seed)
    {
        RunResult result = SimulatedCluster.Run(
            3,
            async cluster =>
            {
                int done = 0;
                int leader = await cluster.LeaderAsync();
                Task writing = cluster.UseAsync(async (reader, platform) =>
                {
                    await WriteAsync(platform, count => done = count, ageTimeout: TimeSpan.FromMilliseconds(20));
                    Assert.Equal(new CountAnswer(Clients * Writes), await reader.ReadAsync(new CountNodes(), None));
                });
                await cluster.UntilAsync(() => done > 0);
                cluster.Machines[leader].Crash();
                await writing;
            },
            seed: seed);
        Assert.True(result.Probes["client.retried-write"].Hits > 0);
    }

    [Fact]
    public void A_cancelled_write_does_not_disturb_the_others()
    {
        RunResult result = SimulatedCluster.Run(3, cluster => cluster.UseAsync(async (_, platform) =>
        {
            var shared = new SharedConnections(platform, Options());
            GraphClient impatient = shared.CreateClient();
            GraphClient patient = shared.CreateClient();
            await impatient.WriteAsync(Create, None);
            await patient.WriteAsync(Create, None);
            Task<GraphOutcome> cancelled = impatient.WriteAsync(Create, None);
            Task<GraphOutcome> completed = patient.WriteAsync(Create, None);
            await impatient.StopAsync();
            Assert.True((await completed).IsApplied);
            Assert.IsType<OutcomeUnknownException>(cancelled.Exception?.InnerException);
            await shared.StopAsync();
            Assert.IsType<ObjectDisposedException>(patient.WriteAsync(Create, None).Exception?.InnerException);
        }));
        Assert.False(result.Probes.ContainsKey("client.retried-write"));
    }

    [Fact]
    public void A_write_that_is_cancelled_while_its_client_connects_is_not_sent() =>
        SimulatedCluster.Run(1, cluster => cluster.UseAsync(async (reader, platform) =>
        {
            TimeSpan age = TimeSpan.FromSeconds(1);
            var shared = new SharedConnections(platform, new() { Addresses = [SimulatedCluster.AddressOf(1)], ConnectionAgeLimit = age });
            GraphClient impatient = shared.CreateClient();
            await impatient.WriteAsync(Create, None);
            await platform.Clock.DelayAsync(age * 2, None);

            // Another client has already opened the next connection, so the impatient one does not wait for it.
            await shared.CreateClient().WriteAsync(Create, None);
            using var cancellation = new CancellationTokenSource();
            Action end = cluster.World.Trace.Triggers.Listen("client.connection-retired", cancellation.Cancel, cluster.World.Machines);
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => impatient.WriteAsync(Create, cancellation.Token));
            end();
            Assert.Equal(new CountAnswer(2), await reader.ReadAsync(new CountNodes(), None));
            await impatient.StopAsync();
            await shared.StopAsync();
        }));

    private static ClientOptions Options() => new() { Addresses = [.. Enumerable.Range(1, 3).Select(SimulatedCluster.AddressOf)] };

    private static async Task WriteAsync(IPlatform platform, Action<int> progress, TimeSpan? ageTimeout = null)
    {
        var shared = new SharedConnections(platform, Options() with { ConnectionAgeLimit = ageTimeout ?? TimeSpan.FromHours(1) });
        int done = 0;
        Task[] writers = [.. Enumerable.Range(0, Clients).Select(async _ =>
        {
            GraphClient client = shared.CreateClient();
            for (int i = 0; i < Writes; i++)
            {
                Assert.True((await client.WriteAsync(Create, None)).IsApplied);
                progress(++done);
            }
        })];
        await Join.AllAsync(writers);
        await shared.StopAsync();
    }
}
