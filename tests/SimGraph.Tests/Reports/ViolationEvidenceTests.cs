using System.Buffers;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Reports;

public sealed class ViolationEvidenceTests
{
    [Theory]
    [InlineData(ViolationClass.Safety, "broken\nState at that moment:\n  n1: down")]
    [InlineData(ViolationClass.Leak, "broken")]
    public void A_violation_ends_with_the_state_of_the_system_where_that_helps(ViolationClass kind, string message)
    {
        var world = new World(new WorldOptions { Seed = 1 }) { DescribeState = static () => ["n1: down"] };
        RunResult result = world.Run((_, _) =>
        {
            world.Fail(kind, "test", "broken");
            return Task.CompletedTask;
        });
        Assert.Equal(message, result.Violation!.Message);
    }

    [Fact]
    public void A_commit_without_a_quorum_names_what_each_voter_holds()
    {
        string text = RaftText.NoQuorum(
            new NodeId(1), new LogPosition(4, 3), [(new NodeId(1), 3), (new NodeId(2), 2), (new NodeId(3), null), (new NodeId(4), null)]);
        Assert.Equal(
            [
                "n1 commits entry 4 of term 3, which only 1 of 4 voters have on disk: the leader alone, and no follower",
                "n2: the disk still holds a conflicting entry 4 of term 2, not replaced",
                "n3 n4: the entry is not on disk",
            ],
            text.Split('\n').Take(3));
    }

    [Theory]
    [InlineData(5ul, 2ul, "is committed as entry 2, and again as entry 3")]
    [InlineData(9ul, 1ul, "c1 made one call, which its client library sent in two sessions")]
    public void A_write_in_a_second_session_is_distinguished_from_a_repeated_entry(ulong session, ulong request, string expected)
    {
        var history = new ClientHistory();
        (ulong Session, ulong Request)[] log = [(5, 1), (5, 2), (5, 2), (session, request)];
        foreach ((int place, (ulong Session, ulong Request) write) in log.Index())
        {
            var payload = new ArrayBufferWriter<byte>();
            ClientCommand.Write(write.Session, write.Request, new byte[] { 1 }).Encode(payload);
            history.Committed(new LogEntry((ulong)place + 1, 1, LogEntryKind.Command, payload.WrittenMemory));
        }

        foreach ((ulong Session, ulong Request) write in new[] { log[0], log[^1] })
        {
            int operation = history.Call(1, new GraphAction(GraphActionKind.Add, "counter"));
            history.Sent(operation, write.Session, write.Request);
            history.GaveUp(operation);
        }

        string message = history.WithRepeats("check", "twice", subject: string.Empty).Message;
        Assert.Contains(expected, message.Split('\n')[1], StringComparison.Ordinal);
    }
}
