using System.Text.Json;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Http.Access;
using SimGraph.Replication.Access;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Discovery;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Stops.Components;
using Xunit;

namespace SimGraph.Tests.Http.Access;

public sealed class NodePortTests
{
    private const string OldSecret = "the-secret-of-the-simulated-members";
    private const string NewSecret = "another-secret-that-is-long-enough";
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(10);
    private static readonly GraphCommand Create = new(new CreateNode(LabelSet.Of("direct"), PropertyMap.Empty));
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void Each_change_is_recorded_once_with_its_owner_and_outcome() => HttpLab.Run(
        1,
        async lab =>
        {
            await PostAsync(lab, 1);
            await UseAsync(lab, "write", client => client.WriteAsync(Create, None));
            await UseAsync(lab, "write", client => client.WriteAsync(new GraphCommand(new DeleteEdge(new ElementId(7))), None));
            await Assert.ThrowsAsync<RequestRefusedException>(() => UseAsync(lab, "read", client => client.WriteAsync(Create, None)));
            var administrator = new ClusterAdministrator(lab.Outside, OptionsOf(lab, "operate"));
            await administrator.RemoveAsync(new NodeId(9), None);
            await administrator.StopAsync();

            var log = new MemoryExchange("GET", "/audit") { Headers = { ["Authorization"] = "Bearer operate" } };
            await lab.Services[0].ServeAsync(log);
            Assert.Equal(
                [
                    "write http.post begun", "write http.post success", "write node.command begun", "write node.command success",
                    "write node.command begun", "write node.command failure", "read node.command denied", "operate node.member begun",
                    "operate node.member success",
                ],
                log.Lines.Select(static line => JsonElement.Parse(line))
                    .Select(static line => $"{line.GetProperty("actor")} {line.GetProperty("action")} {line.GetProperty("outcome")}"));
            Assert.Contains("create-node", log.Lines[2], StringComparison.Ordinal);
            Assert.Contains("no-such-edge", log.Lines[5], StringComparison.Ordinal);
        },
        tokens: TokensOf("read", "write", "operate"));

    [Fact]
    public void A_backup_that_follows_ends_when_its_token_is_removed() => HttpLab.Run(
        1,
        async lab =>
        {
            var (machine, platform) = await Worlds.BootIdleAsync(lab.World, "keeper");
            var taker = new BackupTaker(
                Credential.FromToken("read").PresentedOn(platform), new BackupOptions { Addresses = ClusterAround.Client(1).Addresses });
            await taker.TakeAsync(None);
            Task following = taker.FollowAsync(None);
            await lab.DelayAsync(Settled);
            lab.Tokens = TokensOf("write");
            BackupException ended = await Assert.ThrowsAsync<BackupException>(() => following);
            Assert.Contains("access denied", ended.Message, StringComparison.Ordinal);
            await machine.StopAsync(Worlds.StopTimeout);
        },
        tokens: TokensOf("read", "write"));

    [Fact]
    public void An_open_connection_loses_the_role_of_its_token_and_then_ends() => HttpLab.Run(
        1,
        lab => UseAsync(lab, "write", async client =>
        {
            await client.WriteAsync(Create, None);
            lab.Tokens = AccessTokens.Parse(TokenLine.Of("write", "read", "write"), "tokens");
            await Assert.ThrowsAsync<RequestRefusedException>(() => client.WriteAsync(Create, None));
            await client.ReadAsync(new GetNode(default), None);
            Assert.NotEmpty(lab.Nodes[0].ListAccepted());
            lab.Tokens = TokensOf("operate");
            await lab.DelayAsync(Settled);
            Assert.Empty(lab.Nodes[0].ListAccepted());
        }),
        tokens: TokensOf("write"));

    [Fact]
    public void Only_a_node_with_the_key_receives_the_log()
    {
        Assert.False(ReceivesLog(MemberKey.None));
        Assert.False(ReceivesLog(MemberKey.Parse(NewSecret, "key", isOptional: true)));
        Assert.True(ReceivesLog(MemberKey.Parse($"{OldSecret}\n{NewSecret}", "key", isOptional: false)));
    }

    [Fact]
    public void Only_a_member_can_announce_an_address() => HttpLab.Run(
        1,
        async lab =>
        {
            await using DiscoveryConnection stranger = await DiscoveryConnection.DialAsync(lab.Outside, new("n1", 7100), Settled, None);
            var request = new DiscoveryRequest(DiscoveryRequest.CurrentVersion, "simgraph", To: 0, WantsList: true, Announced: null);
            MemberRecord own = (await stranger.AskAsync(request, Settled, None)).Answer.Own!;
            request = request with { Announced = own with { Node = new NodeId(2), DiscoveryAddress = new("n2", 7100) } };
            await Assert.ThrowsAsync<DiscoveryRefusedException>(() => stranger.AskAsync(request, Settled, None));
            await using DiscoveryConnection member = await DiscoveryConnection.DialAsync(
                lab.KeyOf(2).PresentedOn(lab.Outside), new("n1", 7100), Settled, None);
            Assert.Equal(DiscoveryVerdict.Welcome, (await member.AskAsync(request, Settled, None)).Answer.Verdict);
        },
        tokens: TokensOf("write"),
        configureNode: static options => options with
        {
            Discovery = new NodeDiscoveryOptions { ListenAddress = new NetworkAddress("n1", 7100) },
        });

    private static bool ReceivesLog(MemberKey key)
    {
        bool hasLog = false;
        HttpLab.Run(
            3,
            async lab =>
            {
                await lab.Machines[2].StopAsync(Worlds.StopTimeout);
                await lab.DelayAsync(Settled);
                lab.KeyOf = _ => key;
                await lab.RestartAsync(3);
                await PostAsync(lab, 1);
                await lab.DelayAsync(Settled);
                hasLog = lab.Nodes[2].Status.Last == lab.Nodes[0].Status.Last;

                // A stranger that merely ignored the messages of the members would still have received them.
                Assert.Equal(hasLog, lab.Nodes[2].ListAccepted().Any(static connection => connection.Peer is not null));
            },
            tokens: TokensOf("write"));
        return hasLog;
    }

    private static AccessTokens TokensOf(params string[] roles) =>
        AccessTokens.Parse(string.Join('\n', roles.Select(static role => TokenLine.Of(role, role, role))), "tokens");

    private static ClientOptions OptionsOf(HttpLab lab, string token) =>
        ClusterAround.Client(lab.Nodes.Length) with { Credential = Credential.FromToken(token) };

    private static async Task UseAsync(HttpLab lab, string token, Func<GraphClient, Task> use)
    {
        var client = new GraphClient(lab.Outside, OptionsOf(lab, token));
        try
        {
            await use(client);
        }
        finally
        {
            await client.StopAsync();
        }
    }

    private static async Task PostAsync(HttpLab lab, int node)
    {
        var post = new MemoryExchange("POST", "/nodes", "{}") { Headers = { ["Authorization"] = "Bearer write" } };
        await lab.Services[node - 1].ServeAsync(post);
        Assert.Equal(201, post.Status);
    }
}
