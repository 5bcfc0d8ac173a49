using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>When a leader carries out a request for a change of the membership.</summary>
public sealed class ChangeRequestTests
{
    private static readonly NodeId Second = new(2);
    private static readonly AdministrationRequest Removal = new(AdministrationKind.Remove, 2);

    private static CancellationToken None => CancellationToken.None;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_late_removal_does_not_undo_a_later_command(bool hasEffect) => RunWithLearner(async cluster =>
    {
        await cluster.AdministerAsync(static administrator => administrator.PromoteAsync(Second, None));
        ClientResponse offer = await SendAsync(cluster, Removal with { Ticket = default(ChangeTicket) });
        await cluster.AdministerAsync(administrator =>
            hasEffect ? administrator.ReplaceAsync(Second, address: null, priority: null, None) : administrator.PromoteAsync(Second, None));
        ClientResponse late = await SendAsync(cluster, Removal with { Ticket = ChangeTicket.Decode(offer.Body.Span) });
        Assert.Equal(ResponseStatus.Outdated, late.Status);
        Assert.True(cluster.Nodes[1].Status.Membership!.IsVoter(Second));
    });

    [Fact]
    public void An_older_client_needs_no_ticket() => RunWithLearner(static async cluster =>
        Assert.False(AdministrationAnswer.Decode((await SendAsync(cluster, Removal)).Body.Span).Membership.Contains(Second)));

    [Fact]
    public void An_older_node_is_asked_again_without_a_ticket() => SimulatedCluster.Run(2, founders: 1, test: static async cluster =>
    {
        cluster.Machines[2].Boot(ServeAsOlderNodeAsync);
        await cluster.AdministerAsync(
            static async administrator => Assert.Equal(7UL, (await administrator.RemoveAsync(Second, force: true, None)).Index),
            static options => options with { Addresses = [SimulatedCluster.AddressOf(2)] });
    });

    [Fact]
    public void A_learner_that_lacks_a_few_large_entries_is_not_promoted() => RunWithLearner(static async cluster =>
    {
        cluster.Machines[2].Pause();
        await cluster.UseAsync(static async (client, _) =>
        {
            await client.WriteAsync(Create(), None);
            await client.WriteAsync(Create(), None);
        }, OnlyLeader);

        // The command ends before the learner counts as silent.
        await cluster.AdministerAsync(static async administrator =>
        {
            TimeoutException timeout = await Assert.ThrowsAsync<TimeoutException>(() => administrator.PromoteAsync(Second, None));
            Assert.Contains("node 2 has not caught up", timeout.Message, StringComparison.Ordinal);
        }, static options => OnlyLeader(options) with { OperationLimit = SimulatedCluster.ElectionTimeout * 0.75 });
        Assert.False(cluster.Nodes[1].Status.Membership!.IsVoter(Second));
        cluster.Machines[2].Resume();
    });

    [Fact]
    public void A_distant_learner_is_promoted_although_it_always_lags() => RunWithLearner(static async cluster =>
    {
        cluster.World.Network.Clog(cluster.Machines[1], cluster.Machines[2], TimeSpan.FromMilliseconds(50), TimeSpan.FromMinutes(1));
        bool isPromoted = false;
        Task writing = cluster.UseAsync(async (client, platform) =>
        {
            while (!isPromoted)
            {
                await client.WriteAsync(Create(), None);
                await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(10), None);
            }
        }, OnlyLeader);
        await cluster.DelayAsync(SimulatedCluster.ElectionTimeout);
        Assert.True(cluster.Nodes[2].Status.AppliedIndex + 1 < cluster.Nodes[1].Status.CommitIndex);
        await cluster.AdministerAsync(
            static async administrator => Assert.True((await administrator.PromoteAsync(Second, None)).Membership.IsVoter(Second)),
            static options => OnlyLeader(options) with { OperationLimit = 2 * SimulatedCluster.ElectionTimeout });
        isPromoted = true;
        await writing;
    });

    /// <summary>Node 1 leads, node 2 has caught up, and every command fills an append.</summary>
    private static void RunWithLearner(Func<SimulatedCluster, Task> test) => SimulatedCluster.Run(2, async cluster =>
    {
        cluster.Boot(2);
        await cluster.AdministerAsync(static client => client.AddLearnerAsync(Second, SimulatedCluster.AddressOf(2), 0, None));
        await cluster.DelayAsync(2 * SimulatedCluster.ElectionTimeout);
        await test(cluster);
    }, static options => options with { AppendBytesMax = 1 }, founders: 1, chancePoints: false);

    private static ClientOptions OnlyLeader(ClientOptions options) => options with { Addresses = [SimulatedCluster.AddressOf(1)] };

    private static GraphCommand Create() => new(new CreateNode(LabelSet.Of("L"), PropertyMap.Empty));

    private static async Task<ClientResponse> SendAsync(SimulatedCluster cluster, AdministrationRequest request)
    {
        ClientResponse response = default;
        await cluster.UseAsync(async (_, platform) =>
        {
            var caller = new ClusterCaller(platform, new ClientOptions { Addresses = [SimulatedCluster.AddressOf(1)] });
            response = await caller.CallAsync(RequestKind.Administration, request.Encode(), new Attempts(platform.Clock.Elapsed()), None);
            await caller.CloseAsync();
        });
        return response;
    }

    /// <summary>Knows only the former bytes of <see cref="Removal"/>. A client connects again after a refusal.</summary>
    private static async Task ServeAsOlderNodeAsync(IPlatform platform, CancellationToken stop)
    {
        await using IListener listener = await platform.Network.ListenAsync(SimulatedCluster.AddressOf(2), stop);
        await AnswerOneRequestAsync(listener, stop);
        await AnswerOneRequestAsync(listener, stop);
    }

    private static async Task AnswerOneRequestAsync(IListener listener, CancellationToken stop)
    {
        await using IConnection connection = await listener.AcceptAsync(stop);
        var reader = new FrameReader(connection, FrameFormat.DefaultPayloadMax);
        for (int frame = 0; frame < 2; frame++)
        {
            ReadOnlyMemory<byte> payload;
            while (!reader.TryRead(out _, out payload))
            {
                Assert.True(await reader.FillAsync(stop));
            }

            var writer = new FrameWriter();
            if (frame == 0)
            {
                writer.Write(new HandshakeReply(HandshakeRequest.CurrentVersion, 2, HandshakeVerdict.Accepted, string.Empty));
            }
            else
            {
                ClientRequest request = ClientRequest.Decode(payload.Span);
                writer.Write(request.Body.Span is [3, 2, 0, 0, 0, 0, 0, 0]
                    ? new ClientResponse(request.Id, ResponseStatus.Done, new AdministrationAnswer(7, Membership.Empty).Encode())
                    : new ClientResponse(request.Id, ResponseStatus.Invalid, default));
            }

            await connection.WriteAsync(writer.Written, stop);
        }
    }
}
