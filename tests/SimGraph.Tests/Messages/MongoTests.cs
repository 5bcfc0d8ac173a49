using System.IO.Compression;
using System.Text;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Servers.MongoDb;
using SimGraph.Simulation.Faults;
using Xunit;
using static SimGraph.Tests.Messages.Conversation;

namespace SimGraph.Tests.Messages;

public sealed class MongoTests
{
    private static string User => Document(
        $"\u0010_id\0{Int(7)}\u0013due\0{Hex("E204000000000000 0000000000003C30")}{Text("passwordHash", "hunter2")}");

    private static string Insert => Message(2, 0, Text("insert", "users") + Text("$db", "shop"), "\u0001" + Sized($"documents\0{User}"));

    [Fact]
    public void Commands_show_their_documents_without_credentials()
    {
        Conversation talk = Commands();

        Assert.Equal(
            [
                "insert users {documents: [{_id: 7, due: 12.50, passwordHash: ***}]} => ERROR 11000: duplicate key",
                "find users => 1 document: {_id: 7, due: 12.50, passwordHash: ***}",
            ],
            talk.Answers);
        talk.AssertSafe("hunter2");
    }

    [Fact]
    public void A_call_is_named_by_its_command_and_collection()
    {
        byte[] request = Encoding.Latin1.GetBytes(Insert);

        Assert.True(ServerProtocols.ConversationOf(request)!.Describe(request, []) is { Name: "insert users", Writes: true });
    }

    [Fact]
    public void A_command_names_its_database_and_collection_also_beside_the_name_of_a_secret()
    {
        byte[] request = Encoding.Latin1.GetBytes(Message(2, 0, Text("find", "tokens") + Text("$db", "shop")));
        var conversation = new MongoConversation();

        Assert.Equal("shop", conversation.SessionIn(request)?.Database);
        Assert.Equal("tokens", Assert.Single(conversation.Describe(request, [])!.Accesses).Name);
    }

    [Fact]
    public void Compressed_and_streamed_messages_are_decoded()
    {
        Conversation talk = Streams();

        Assert.Equal(["getMore a {collection: \"a\"} => {n: 1}", "getMore a {collection: \"a\"} => {n: 2}"], talk.Answers);
        Assert.Equal(("delete a", false), (talk.Messages[0].Text, talk.Messages[0].ExpectsAnswer));
    }

    [Theory]
    [InlineData(12, "02000000 6100 000000000000000000000000", "(14 bytes)")]
    [InlineData(15, "0F000000 02000000 6100 0500000000", "(11 bytes)")]
    [InlineData(17, "0000000000000080", "9223372036854775808")]
    [InlineData(19, "0000000000000000 000000000000007C", "NaN")]
    [InlineData(19, "0000000000000000 00000000000000F8", "-Infinity")]
    public void A_rare_value_is_followed_by_the_next_field(int type, string value, string text) => Assert.Equal(
        [$"find a {{x: {text}, y: \"b\"}}"],
        new Conversation().Client(Message(1, 0, $"{Text("find", "a")}{(char)type}x\0{Hex(value)}{Text("y", "b")}")).Lines);

    [Theory]
    [InlineData(0, true)]
    [InlineData(2, false)]
    public void Only_an_acknowledged_write_has_an_answer_to_await_or_lose(int flags, bool hasAnswer)
    {
        var conversation = new MongoConversation();
        byte[] request = Encoding.Latin1.GetBytes(Message(1, 0, Text("delete", "a"), flags: flags));

        Assert.Equal(hasAnswer, conversation.ExpectsAnswer(request));
        Assert.Equal(hasAnswer, conversation.Describe(request, [])!.Faults.Contains(MachineFaultKind.AnswerLost));
    }

    internal static Conversation Commands()
    {
        string error = Document($"\u00030\0{Document($"\u0010code\0{Int(11000)}{Text("errmsg", "duplicate key")}")}");

        return new Conversation().Client(Message(1, 0, Text("saslStart", "") + Text("payload", "hunter2")))
            .Server(Message(9, 1, Text("payload", "hunter2"))).Client(Insert).Server(Message(9, 2, $"\u0004writeErrors\0{error}"))
            .Client(Message(3, 0, Text("find", "users")))
            .Server(Message(9, 3, $"\u0003cursor\0{Document($"\u0004firstBatch\0{Document($"\u00030\0{User}")}")}"));
    }

    internal static Conversation Streams() => new Conversation().Client(Message(1, 0, Text("delete", "a"), flags: 2))
        .Client(Compress(Message(2, 0, $"\u0010getMore\0{Int(1)}{Text("collection", "a")}")))
        .Server(Compress(Message(8, 2, $"\u0010n\0{Int(1)}", flags: 2))).Server(Message(9, 8, $"\u0010n\0{Int(2)}"));

    private static string Compress(string message)
    {
        using var bytes = new MemoryStream();
        using (var zlib = new ZLibStream(bytes, CompressionLevel.Optimal))
        {
            zlib.Write(Encoding.Latin1.GetBytes(message[16..]));
        }

        string compressed = Encoding.Latin1.GetString(bytes.ToArray());
        return Sized($"{message[4..12]}{Int(2012)}{message[12..16]}{Int(message.Length - 16)}\u0002{compressed}");
    }

    private static string Int(int value) => Encoding.Latin1.GetString(BitConverter.GetBytes(value));

    private static string Sized(string body) => Int(body.Length + 4) + body;

    private static string Document(string fields) => Sized($"{fields}\0");

    private static string Text(string name, string value) => $"\u0002{name}\0{Int(value.Length + 1)}{value}\0";

    private static string Message(int id, int asked, string fields, string sequence = "", int flags = 0) =>
        Sized($"{Int(id)}{Int(asked)}{Int(2013)}{Int(flags)}\0{Document(fields)}{sequence}");
}
