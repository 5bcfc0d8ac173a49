using System.Text;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Messages;

public sealed class MessageReaderTests
{
    private const int Always = 1_000_000;
    private const string Request = "POST /add/17 HTTP/1.1\r\n\r\n";
    private const string Answer = "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n4";

    [Theory]
    [InlineData("me")]
    [InlineData("store")]
    public void A_segmented_answer_arrives_with_its_last_segment(string client)
    {
        List<TraceRecord> events = [];
        Exchange(client, new NetworkFaultOptions { SegmentationPartsPerMillion = Always }, events.Add, seed: 1);
        IReadOnlyList<TraceMessage> messages = MessageReader.Read(events, []);
        Assert.Equal([(client, "store", "POST /add/17", -1), ("store", client, "200 \"4\"", 0)], messages.Select(Essentials));
        Assert.Equal(events.Last(record => record.Kind == TraceKind.Send).Number, messages[1].Sent);
        Assert.Equal(events.Last(record => record.Kind == TraceKind.Deliver).Number, messages[1].Delivered);
    }

    [Fact]
    public void An_answer_that_a_reset_cuts_off_is_known_and_does_not_change_the_hash()
    {
        var reset = new NetworkFaultOptions { ResetPartsPerMillion = Always };
        for (ulong seed = 0; seed < 10; seed++)
        {
            List<TraceRecord> events = [];
            Assert.Equal(Exchange("me", reset, null, seed).Hash, Exchange("me", reset, events.Add, seed).Hash);
            TraceMessage answer = MessageReader.Read(events, [])[^1];
            Assert.Equal((("store", "me", "200 \"4\"", 0), 0L), (Essentials(answer), answer.Delivered));
            Assert.EndsWith("c1 to me, never arrived: 200 \"4\"", EventLine.Format(answer, events[(int)answer.Sent - 1]));
        }
    }

    [Fact]
    public void Plaintext_belongs_to_the_send_that_completes_its_record()
    {
        string record = Record(23, Request.Length + 17);
        Conversation tls = new Conversation().Client(Record(22, 50)).Server(Record(22, 50) + Record(23, 70) + Record(23, 90))
            .Client(Record(23, 30)).Encrypt("me", Request).Client(record[..^3]).Client(record[^3..]);
        long delivered = tls.Events.Count;
        tls.Encrypt("server", Answer).Server(Record(23, Answer.Length + 17)).Encrypt("me", Request);
        Assert.Equal(["POST /add/17", "POST /add/17 => 200 \"4\"", "POST /add/17"], tls.Lines);
        Assert.Equal([delivered, delivered + 3, 0], tls.Messages.Select(message => message.Delivered));

        tls.Events.RemoveAll(happened => happened.Kind == TraceKind.Encrypt);
        Assert.Equal(["47 bytes, encrypted", "61 bytes, encrypted"], tls.Lines);
    }

    [Fact]
    public void An_unknown_protocol_shows_text_only_away_from_secrets()
    {
        Assert.Equal(["\"GET x\"", "\"4\""], new Conversation().Client("GET x\n").Server("4\n").Lines);
        Assert.Equal(["2 bytes", "1 byte"], new Conversation().Client("\0\u0001").Server("4").Lines);
        Assert.Equal(["4 bytes", "5 bytes", "8 bytes"], new Conversation().Server("Pass").Server("word:").Client("hunter2\n").Lines);
    }

    [Fact]
    public void A_datagram_is_no_message()
    {
        var datagram = new TraceRecord(1, 0, TimeSpan.Zero, 0, "me", null, TraceKind.Send, 0, 30, "UDP from port 1 to 53");
        Assert.Empty(MessageReader.Read([datagram, datagram with { Number = 2, Cause = 1, Kind = TraceKind.Deliver }], []));
    }

    [Fact, Slow]
    public void A_connection_with_200000_events_is_decoded_completely()
    {
        var conversation = new Conversation();
        for (int i = 0; i < 50_000; i++)
        {
            conversation.Client(Request).Server(Answer);
        }

        IReadOnlyList<TraceMessage> messages = conversation.Messages;
        Assert.Equal((100_000, 99_998), (messages.Count, messages[^1].Request));
    }

    [Theory]
    [InlineData(TraceKind.Span, 5_000_000, "pay", "1.500000 s: pay")]
    [InlineData(TraceKind.Role, 1, "leader, term 3", "leader, term 3")]
    [InlineData(TraceKind.Encrypt, 3, null, "c3 9 bytes")]
    [InlineData(TraceKind.Output, 7, "\u001b[2J password=hunter2\nnext", "?[2J password=*** | next")]
    public void An_event_has_one_safe_line(TraceKind kind, long first, string? text, string expected) =>
        Assert.Equal(expected, EventLine.DetailOf(new TraceRecord(1, 0, TimeSpan.FromSeconds(2), 0, "me", null, kind, first, 9, text)));

    private static (string, string, string, int) Essentials(TraceMessage m) => (m.From, m.To, m.Text, m.Request);

    private static string Record(int type, int length) =>
        $"{(char)type}\u0003\u0003{Conversation.Number(length, 2)}{new string('x', length)}";

    /// <summary>Sends a request, and then its answer while the faults are active.</summary>
    private static RunResult Exchange(string client, NetworkFaultOptions faults, Action<TraceRecord>? listener, ulong seed) => Worlds.Run(
        seed,
        async (world, harness) =>
        {
            IPlatform store = await NetworkRun.BootAsync(world.AddMachine("store", new MachineOptions()));
            IPlatform me = client == "store" ? store : await NetworkRun.BootAsync(world.AddMachine(client, new MachineOptions()));
            IListener port = await store.Network.ListenAsync(new NetworkAddress("*", 80), CancellationToken.None);
            IConnection near = await me.Network.ConnectAsync(new NetworkAddress("store", 80), CancellationToken.None);
            IConnection far = await port.AcceptAsync(CancellationToken.None);
            await near.WriteAsync(Encoding.ASCII.GetBytes(Request), CancellationToken.None);
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            world.Network.FaultOptions = faults;
            await far.WriteAsync(Encoding.ASCII.GetBytes(Answer), CancellationToken.None);
            await harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        },
        options => options with { TraceListener = listener });
}
