using System.Text.RegularExpressions;
using SimGraph.Properties;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.Wire;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using Xunit;

namespace SimGraph.Tests.Cluster;

public sealed class DatabaseTraceTests
{
    private const ulong SeedsMax = 20;

    [Theory, Slow]
    [InlineData("cluster", @"^increment #\d+\.count \(session \d+, request \d+\)", @"^opened session \d+$")]
    [InlineData("consensus", @"^append term \d+, entr(y|ies) [\d-]+, commit \d+$", @"^appended up to entry \d+, term \d+$")]
    [InlineData("fanout", @"^publish entry \d+ of term \d+: ", "^beat, applied up to entry")]
    public void A_recorded_run_has_its_messages_and_roles_and_the_same_hash(string name, string first, string second)
    {
        IScenario scenario = ScenarioCatalog.All.Single(one => one.Name == name);

        // The seed determines the workload, so not every run has both messages.
        for (ulong seed = 1; seed <= SeedsMax; seed++)
        {
            var request = new ScenarioRequest { Seed = seed, Profile = Profiles.Lite, StopAtStep = 8000 };
            List<TraceRecord> events = [];

            ScenarioOutcome recorded = scenario.Run(request with { TraceListener = events.Add });
            var run = new RecordedRun(name, events, null) { Protocols = IProtocolSource.Of(scenario) };

            Assert.Equal(scenario.Run(request).Result.Hash, recorded.Result.Hash);
            Assert.Equal(Enumerable.Range(1, events.Count), events.Select(static record => (int)record.Number));

            // Only the publisher of a newer version sends what this one cannot read.
            Assert.All(
                run.Messages.Where(static message => message.Text.StartsWith("malformed", StringComparison.Ordinal)),
                static message => Assert.Equal("newer", message.From));
            if (Array.TrueForAll([first, second], pattern => run.Messages.Any(message => Regex.IsMatch(message.Text, pattern))))
            {
                Assert.Contains(events, static record => record is { Kind: TraceKind.Role, First: 1, Machine: ['n', _], Text: ['l', ..] });
                return;
            }
        }

        Assert.Fail($"none of {SeedsMax} runs has both messages");
    }

    [Fact]
    public void Frames_are_decoded_up_to_any_cut_and_a_malformed_one_is_named()
    {
        var client = new FrameWriter();
        client.Write(new ClientRequest(7, RequestKind.Administration, new AdministrationRequest(AdministrationKind.Promote, 4).Encode()));
        client.Write(new ClientRequest(8, RequestKind.Query, new byte[] { 255 }));
        var server = new FrameWriter();
        server.Write(new ClientResponse(7, ResponseStatus.NotLeader, "n2:7000"u8.ToArray()));
        byte[] underTls = [1, .. server.Written.Span];
        var protocol = new FrameProtocol();

        IReadOnlyList<ProtocolMessage> messages = protocol.Read(client.Written.Span, underTls)!;

        Assert.Equal("promote n4", messages[0].Text);
        Assert.StartsWith("malformed ClientRequest", messages[1].Text, StringComparison.Ordinal);
        Assert.Equal(("not the leader, try n2", 0, underTls.Length), (messages[2].Text, messages[2].Request, messages[2].End));
        Assert.Null(protocol.Read("GET / HTTP/1.1\r\n\r\n"u8, []));
        for (int cut = 0; cut < client.Length; cut++)
        {
            Assert.Equal(cut < messages[0].End ? null : 1, protocol.Read(client.Written.Span[..cut], [])?.Count);
        }
    }
}
