using System.Text;
using SimGraph.Hosting.Model.Servers.Amqp;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Protocols.Amqp;
using SimGraph.Simulation.Faults;
using Xunit;
using static SimGraph.Rules.Protocols.Amqp.AmqpMethod;
using static SimGraph.Tests.Messages.Conversation;

namespace SimGraph.Tests.Messages;

public sealed class AmqpTests
{
    private const string Preface = "AMQP\0\0\t\u0001";

    private static string Confirming => Method(ChannelOpen) + Method(ConfirmSelect);

    [Fact]
    public void Messages_are_paired_with_their_confirms_also_on_a_reused_channel()
    {
        Conversation talk = Confirms();

        Assert.Equal(
            [
                "publish shop/paid \"1\" => confirmed", "publish shop/paid \"2\" => confirmed",
                "publish shop/password *** => refused (nack)", "consume mail => ok",
            ],
            talk.Answers);
        Assert.Equal("deliver mail #1 \"7\" (redelivered)", talk.Lines[^1]);
        talk.AssertSafe("hunter2");
    }

    [Theory]
    [InlineData(1, "a", "a", "2", 3)]
    [InlineData(2, "a", "b", "1", 2)]
    [InlineData(1, "", "", "1", 2)]
    [InlineData(2, "", "", "2", 2)]
    [InlineData(2, "", "", "1", 3)]
    public void A_copy_of_a_message_is_no_further_effect(int effects, string id, string secondId, string secondBody, int secondOwner)
    {
        var session = new AmqpSession();
        byte[] bytes = Encoding.Latin1.GetBytes(Message("v1.order.17", "1", id) + Message("v1.order.17", secondBody, secondId));
        IEnumerable<ObservedCall> calls = bytes
            .SelectMany(next => session.Read(isFromClient: true, [next]))
            .Select((one, i) => AmqpCalls.Accept(AmqpCalls.Describe(one, true)! with { Owner = i == 0 ? 2 : secondOwner }, one.Content!));

        Assert.Equal(Enumerable.Repeat("publish shop/v1.order.*", effects), CallWatch.EffectsOf(calls).Select(static one => one.Effect));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_an_acknowledged_message_can_be_delivered_again(bool acknowledges)
    {
        var session = new AmqpSession();
        session.Read(true, Encoding.Latin1.GetBytes(Consumer(acknowledges)));
        AmqpCommand delivery = session.Read(false, Encoding.Latin1.GetBytes(Method(ConsumeOk, Short("c")) + Delivery()))[^1];
        byte[] frame = Encoding.Latin1.GetBytes(Method(Ack, Number(1, 8) + "\0"));

        AmqpCommand.Negate(frame);

        AmqpCommand answer = Assert.Single(session.Read(true, frame));
        Assert.Equal(("requeue #1", acknowledges), (answer.Text, answer.Settled.Contains(delivery)));
        Assert.Equal(acknowledges, AmqpCalls.Describe(delivery, true)!.Faults.Contains(MachineFaultKind.Redelivery));
    }

    [Fact]
    public void Exchanges_are_bound_and_a_missing_one_refuses_its_message() => Assert.Equal(
        [
            "bind exchange a b c => ok", "unbind exchange a b c => ok", "declare queue mail => 0 messages", "get mail => empty",
            "publish shop/paid/ \"1\" => close 404 NOT_FOUND",
        ],
        Topology().Answers);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_returned_message_has_no_effect_although_it_is_confirmed_or_committed(bool confirms)
    {
        var session = new AmqpSession();
        Last(session, true, Method(confirms ? ConfirmSelect : TxSelect));
        AmqpCommand routed = Last(session, true, Message("paid", "1", isMandatory: true));
        AmqpCommand returned = Last(session, true, Message("paid", "2", isMandatory: true));
        Last(session, true, confirms ? Consumer(acknowledges: true) : Method(TxCommit));
        Last(session, false, Method(Return, Number(312, 2) + Short("NO_ROUTE") + Short("shop") + Short("paid")) + Content("2", ""));
        AmqpCommand response = Last(session, false, confirms ? Method(Ack, Number(2, 8) + "\u0001") : Method(TxCommit + 1));

        Assert.Equal("publish shop/paid", CallOf(routed).Effect);
        Assert.Equal((null, "return 312 NO_ROUTE: shop/paid"), (CallOf(returned).Effect, CallOf(returned).Answer));
        Assert.Equal((false, true), (CallOf(routed).IsReturned, CallOf(returned).IsReturned));

        ObservedCall CallOf(AmqpCommand message) =>
            AmqpCalls.Settle(AmqpCalls.Accept(AmqpCalls.Describe(message, true)!, message.Content!), message, response);
    }

    [Fact]
    public void A_consumer_without_a_queue_uses_the_one_that_the_broker_has_named()
    {
        Conversation talk = new Conversation().Client(Preface + Method(QueueDeclare, "\0\0\0\0"))
            .Server(Method(QueueDeclareOk, Short("amq.gen-x") + Number(0, 8)))
            .Client(Method(Consume, "\0\0\0\0\0")).Server(Method(ConsumeOk, Short("c")) + Delivery());

        Assert.Equal("deliver amq.gen-x #1 \"7\" (redelivered)", talk.Lines[^1]);
    }

    [Fact]
    public void Only_a_commit_makes_an_acknowledgement_final()
    {
        var session = new AmqpSession();
        Last(session, true, Method(TxSelect) + Consumer(acknowledges: true));
        AmqpCommand delivery = Last(session, false, Method(ConsumeOk, Short("c")) + Delivery());

        Assert.Empty(Last(session, true, Method(Ack, Number(1, 8) + "\0") + Method(TxRollback) + Method(TxCommit)).Settled);
        Assert.Equal([delivery], Last(session, true, Method(Reject, Number(1, 8) + "\0") + Method(TxCommit)).Settled);
        Assert.Equal("reject #1", delivery.Outcome?.Text);
    }

    internal static Conversation Topology() => new Conversation().Client(Preface + Confirming).Server(Method(ChannelOpenOk))
        .Client(Method((AmqpMethod)0x28001E, $"\0\0{Short("a")}{Short("b")}{Short("c")}\0")).Server(Method((AmqpMethod)0x28001F))
        .Client(Method((AmqpMethod)0x280028, $"\0\0{Short("a")}{Short("b")}{Short("c")}\0")).Server(Method((AmqpMethod)0x280033))
        .Client(Method(QueueDeclare, $"\0\0{Short("mail")}\u0002")).Server(Method(QueueDeclareOk, Short("mail") + Number(0, 8)))
        .Client(Method(Get, "\0\0\0\0")).Server(Method(GetEmpty, "\0"))
        .Client(Message("paid/", "1")).Server(Method(ChannelClose, Number(404, 2) + Short("NOT_FOUND") + Number((int)Publish, 4)));

    internal static Conversation Confirms() =>
        new Conversation().Client(Preface + Method((AmqpMethod)0xA000B, "PLAIN\0guest\0hunter2") + Confirming)
            .Client(Message("paid", "1") + Message("paid", "2")).Server(Method(ChannelOpenOk) + Method(Ack, Number(2, 8) + "\u0001"))
            .Client(Confirming + Message("password", "hunter2")).Server(Method(ChannelOpenOk) + Method(Nack, Number(1, 8) + "\0"))
            .Client(Consumer(acknowledges: true)).Server(Method(ConsumeOk, Short("c")) + Delivery());

    private static AmqpCommand Last(AmqpSession session, bool isFromClient, string bytes) =>
        session.Read(isFromClient, Encoding.Latin1.GetBytes(bytes))[^1];

    private static string Short(string text) => (char)text.Length + text;

    private static string Frame(int type, string payload) => (char)type + Number(1, 2) + Number(payload.Length, 4) + payload + '\u00CE';

    private static string Method(AmqpMethod method, string arguments = "") => Frame(1, Number((int)method, 4) + arguments);

    private static string Content(string body, string id) =>
        Frame(2, Hex("003C 0000") + Number(body.Length, 8) + Hex("3080 00000007") + "hunter2\u0002" + Short(id)) + Frame(3, body);

    private static string Message(string key, string body, string id = "", bool isMandatory = false) =>
        Method(Publish, $"\0\0{Short("shop")}{Short(key)}{(char)(isMandatory ? 1 : 0)}") + Content(body, id);

    private static string Consumer(bool acknowledges) => Method(Consume, $"\0\0{Short("mail")}\0{(acknowledges ? '\0' : '\u0002')}");

    private static string Delivery() => Method(Deliver, $"{Short("c")}{Number(1, 8)}\u0001\0{Short("mail")}") + Content("7", "");
}
