using System.Text;
using SimGraph.Hosting.Model.Servers;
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
        string error = Document($"\u00030\0{Document($"\u0010code\0{Int(11000)}{Text("errmsg", "duplicate key")}")}");

        Conversation talk = new Conversation().Client(Message(1, 0, Text("saslStart", "") + Text("payload", "hunter2")))
            .Server(Message(9, 1, Text("payload", "hunter2"))).Client(Insert).Server(Message(9, 2, $"\u0004writeErrors\0{error}"))
            .Client(Message(3, 0, Text("find", "users")))
            .Server(Message(9, 3, $"\u0003cursor\0{Document($"\u0004firstBatch\0{Document($"\u00030\0{User}")}")}"));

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

    private static string Int(int value) => Encoding.Latin1.GetString(BitConverter.GetBytes(value));

    private static string Sized(string body) => Int(body.Length + 4) + body;

    private static string Document(string fields) => Sized($"{fields}\0");

    private static string Text(string name, string value) => $"\u0002{name}\0{Int(value.Length + 1)}{value}\0";

    private static string Message(int id, int asked, string fields, string sequence = "") =>
        Sized($"{Int(id)}{Int(asked)}{Int(2013)}{Int(0)}\0{Document(fields)}{sequence}");
}
