using System.Text;
using FsCheck;
using FsCheck.Fluent;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Rules.Protocols.Amqp;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using Xunit;
using static SimGraph.Tests.Messages.Conversation;

namespace SimGraph.Tests.Messages;

/// <summary>Splits, truncates and damages valid connections, because no decoder would recognize random bytes.</summary>
public sealed class DecoderProperties
{
    private static readonly IProtocol[] Decoders = [.. ServerProtocols.All, new Http1Protocol(), new Http2Protocol(), new TlsProtocol()];

    public static TheoryData<string> Names => [.. Decoders.Select(static decoder => decoder.GetType().Name)];

    [Theory, Slow]
    [MemberData(nameof(Names))]
    public void The_messages_do_not_depend_on_how_the_bytes_are_split(string name) => ForAll(
        from sends in SamplesOf(name)
        from pieces in SplitsOf(sends)
        select (sends, pieces),
        static split => Assert.Equal(DecodedIn(split.sends), DecodedIn(split.pieces)));

    [Fact]
    public void A_live_session_with_a_broker_does_not_depend_on_the_split_either() => ForAll(
        from sends in SamplesOf(nameof(AmqpProtocol))
        from pieces in SplitsOf(sends)
        select (sends, pieces),
        static split => Assert.Equal(CommandsIn(split.sends), CommandsIn(split.pieces)));

    [Theory, Slow]
    [MemberData(nameof(Names))]
    public void A_truncated_connection_keeps_its_complete_messages_and_invents_no_answer(string name) => ForAll(
        from sends in SamplesOf(name)
        from last in Gen.Choose(1, sends.Length - 1)
        from length in Gen.Choose(0, sends[last].Bytes.Length)
        select (sends, last, length),
        cut =>
        {
            Send last = cut.sends[cut.last];
            Send[] kept = [.. cut.sends[..cut.last], last with { Bytes = last.Bytes[..cut.length] }];
            ProtocolMessage[] whole = Read(name, cut.sends), truncated = Read(name, kept);

            Assert.All(
                whole.Where(message => !message.IsRoutine && message.End <= BytesOf(kept, message.IsFromClient).Length),
                message => Assert.Contains(Show(message), truncated.Select(Show)));

            // These protocols send a complete result, and a status after it.
            bool mayEndLater = name is "PostgresProtocol" or "Http2Protocol";
            Assert.All(
                truncated.Where(static message => message is { IsAnswer: true, IsCut: false }),
                answer => Assert.Contains(
                    whole, real => real.Text.EndsWith(answer.Text, StringComparison.Ordinal) && (real.End == answer.End || mayEndLater)));
        });

    [Theory]
    [MemberData(nameof(Names))]
    public void Damaged_bytes_give_short_printable_messages(string name) => ForAll(
        SamplesOf(name).SelectMany(static sends => Gen.CollectToArray(sends, DamageOf)),
        static sends =>
        {
            IReadOnlyList<TraceMessage> messages = Replay(sends).Messages;
            Assert.All(messages, message =>
            {
                Assert.InRange(message.Text.Length, 0, 220);
                Assert.DoesNotContain(message.Text + message.Detail.Replace('\n', ' '), char.IsControl);
                Assert.InRange(message.Request, -1, messages.Count - 1);
            });
        });

    private static void ForAll<T>(Gen<T> cases, Action<T> check) => Check.One(
        TestSeed.Config.WithMaxTest(300), Prop.ForAll(cases.ToArbitrary(), check));

    private static Gen<Send[]> SamplesOf(string name)
    {
        string handshake = Hex("16 0303 0001 00 14 0303 0001 01 16 0303 0001 00"), record = Hex("17 0303 0004 01020304");
        Conversation[] samples = name switch
        {
            "PostgresProtocol" => [ProtocolTests.Postgres],
            "RedisProtocol" => [ProtocolTests.Redis],
            "AmqpProtocol" => [AmqpTests.Confirms(), AmqpTests.Topology()],
            "MySqlProtocol" => [MySqlTests.Statements(true), MySqlTests.Statements(false), MySqlTests.RareCommands()],
            "MongoProtocol" => [MongoTests.Commands(), MongoTests.Streams()],
            "Http1Protocol" => [ProtocolTests.Http],
            "Http2Protocol" => [ProtocolTests.Http2],
            "TlsProtocol" => [new Conversation().Client(handshake).Server(handshake).Client(record + record).Server(record)],
            _ => throw new ArgumentException($"{name} needs a sample.", nameof(name)),
        };
        Send[][] all = Array.ConvertAll(samples, SendsOf);
        Assert.All(all, sends => Assert.NotEmpty(Read(name, sends)));
        return Gen.Elements<Send[]>(all);
    }

    private static Send[] SendsOf(Conversation sample) =>
        [.. from one in sample.Events where one.Kind == TraceKind.Send select new Send(one.Machine == "me", one.Payload!)];

    private static Gen<Send[]> SplitsOf(Send[] sends) =>
        from sizes in Gen.Choose(1, 24).ArrayOf(sends.Length)
        select sends.SelectMany((send, i) => send.Bytes.Chunk(sizes[i]).Select(piece => send with { Bytes = new(piece) })).ToArray();

    private static Gen<Send> DamageOf(Send send) =>
        from position in Gen.Choose(0, send.Bytes.Length - 1)
        from wrong in Gen.Choose(0, byte.MaxValue)
        from kind in Gen.Choose(0, 7)
        select send with
        {
            Bytes = kind switch
            {
                0 => send.Bytes[..(position + 1)],
                1 or 2 => send.Bytes[..position] + (char)wrong + send.Bytes[(position + 1)..],
                _ => send.Bytes,
            },
        };

    private static Conversation Replay(Send[] sends) =>
        sends.Aggregate(new Conversation(), static (talk, send) => send.IsFromClient ? talk.Client(send.Bytes) : talk.Server(send.Bytes));

    // Bytes that belong to no message are listed by the size of each send.
    private static string[] DecodedIn(Send[] sends) =>
        Array.FindAll(Replay(sends).Lines, static line => line.Split(' ') is not [_, "byte" or "bytes"]);

    private static string[] CommandsIn(Send[] sends)
    {
        var session = new AmqpSession();
        return
        [
            .. sends.SelectMany(send => session.Read(send.IsFromClient, Encoding.Latin1.GetBytes(send.Bytes)))
                .Select(static command => $"{command.Start} {command.End} {command.Text} {command.Settled.Count}"),
        ];
    }

    private static byte[] BytesOf(Send[] sends, bool isFromClient) =>
        Encoding.Latin1.GetBytes(string.Concat(sends.Where(send => send.IsFromClient == isFromClient).Select(static send => send.Bytes)));

    private static ProtocolMessage[] Read(string name, Send[] sends) =>
        [.. Decoders.Single(decoder => decoder.GetType().Name == name).Read(BytesOf(sends, true), BytesOf(sends, false)) ?? []];

    private static string Show(ProtocolMessage message) => $"{message.IsFromClient} {message.End} {message.Text}";

    private sealed record Send(bool IsFromClient, string Bytes);
}
