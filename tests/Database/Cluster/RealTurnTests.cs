using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Consensus.Search.Closure;
using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Cluster;

/// <summary>The closure search drives cores in its own way, so its result holds only if the real loop does nothing else.</summary>
public sealed class RealTurnTests
{
    private static ClosureBounds Bounds => new(Terms: 9, Entries: 30) { HasReads = true };

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void The_search_allows_the_turns_of_real_nodes(ulong seed)
    {
        List<RecordedTurn> turns = Record(seed);
        Assert.Null(new TurnReplay(Bounds).Differences(turns).FirstOrDefault());

        Assert.Contains(turns, static turn => turn.Inputs.Count(static taken => taken.Input.Kind == ClosureInputKind.Write) > 1);
        Assert.Contains(turns, static turn => turn.Inputs.Count(static taken => taken.Input.Message?.Entries.Count > 0) > 1);
        Assert.Contains(turns, static turn => turn is { IsUnwritten: true, SentBeforeFlush.Count: > 0 });
        Assert.Contains(turns.SelectMany(static turn => turn.SentAfterFlush), static message => message.ReadContext == 2);
    }

    [Theory]
    [InlineData(TurnReplay.WritesEarly)]
    [InlineData(TurnReplay.SendsLate)]
    public void A_search_with_single_inputs_does_not(string expected)
    {
        IEnumerable<string> differences = new TurnReplay(Bounds with { HasSingleInputs = true }).Differences(Record(seed: 1));
        Assert.NotNull(differences.FirstOrDefault(difference => difference.StartsWith(expected, StringComparison.Ordinal)));
    }

    /// <summary>An election, concurrent writes, two reads, a power loss of the leader during a flush, and its return.</summary>
    private static List<RecordedTurn> Record(ulong seed)
    {
        List<RecordedTurn> turns = [];
        List<RecordedTurn> beforeStop = [];
        TurnRecorder[] recorders = [.. Enumerable.Range(1, 3).Select(id => new TurnRecorder(new NodeId(id), turns))];
        SimulatedCluster.Run(3, async cluster =>
        {
            int leader = await cluster.LeaderAsync();
            await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => cluster.UseAsync(static (client, _) => WriteAsync(client))));
            await cluster.UseAsync(static async (client, _) =>
            {
                await client.ReadAsync(new CountNodes(), CancellationToken.None);
                await client.ReadAsync(new CountNodes(), CancellationToken.None);
            });
            Task writing = cluster.UseAsync(static (client, _) => WriteAsync(client));
            while (recorders[leader - 1].Latest is not { IsUnwritten: true })
            {
                await cluster.DelayAsync(TimeSpan.FromMicroseconds(5));
            }

            cluster.Machines[leader].PowerLoss();
            await writing;
            cluster.Boot(leader);
            await cluster.DelayAsync(2 * SimulatedCluster.ElectionTimeout);

            // A leader that stops hands over, and the search has no transfers. Nor has it appends of several entries.
            beforeStop.AddRange(turns);
        }, static options => options with { AppendBytesMax = 1 }, seed: seed, chancePoints: false, observers: recorders);
        return beforeStop;
    }

    private static async Task WriteAsync(GraphClient client) =>
        await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty)), CancellationToken.None);
}
