using System.Text;
using SimGraph.Hosting.Model.Servers.MySql;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;
using Xunit;
using static SimGraph.Tests.Messages.Conversation;

namespace SimGraph.Tests.Messages;

public sealed class MySqlTests
{
    private static string Greeting => Packet(0, "\n8.4.0\0idid12345678\0" + Hex("FFFF 2D 0200 FFFF") + new string('\0', 24));

    private static string Ok => Packet(1, Hex("00 01 00 0200 0000"));

    private static string Columns => Column("id", 3) + Column("token", 253);

    private static string End => Packet(5, Hex("FE 00 00 0200 0000"));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Queries_and_prepared_statements_show_their_values(bool isMySql8)
    {
        Conversation talk = Statements(isMySql8);

        Assert.Equal(
            [
                "UPDATE t SET a = 'it''s;'; SELECT * FROM t => UPDATE 2", "UPDATE t SET a = 'it''s;'; SELECT * FROM t => 1 row: (7, '***')",
                "SELECT * FROM t WHERE a = '?' AND id IN (-2, NULL) => 1 row: (-2, NULL)",
                "CREATE USER a IDENTIFIED WITH x BY '***' => ERROR 1064 (42000): syntax near",
            ],
            talk.Answers);
        talk.AssertSafe("hunter2");
    }

    [Fact]
    public void A_statement_with_a_secret_keeps_its_other_values()
    {
        Conversation talk = new Conversation().Server(Greeting).Client(Login(false)).Server(Ok)
            .Client(Query("INSERT INTO `u` (`a`, `pwd`) VALUES (\"it's\", 'a\\'hunter2')")).Server(Ok)
            .Client(Packet(0, "\u0016INSERT INTO u (pwd, a) VALUES (?, ?)"))
            .Server(Packet(1, Hex("00 01000000 0000 0200 00 0000")) + Columns + Packet(4, Hex("FE 0000 0200")))
            .Client(Packet(0, Hex("17 01000000 00 01000000 00 01 FD00 FD00") + "\ahunter2\u0004it's")).Server(Ok);

        Assert.Equal(
            ["INSERT INTO u (a, pwd) VALUES ('it''s', '***') => INSERT 1", "INSERT INTO u (pwd, a) VALUES ('***', 'it''s') => INSERT 1"],
            talk.Answers);
        talk.AssertSafe("hunter2");
    }

    [Fact]
    public void With_TLS_a_statement_has_an_encrypted_answer()
    {
        string handshake = Hex("16 0303 0001 00 14 0303 0001 01 16 0303 0001 00"), record = Hex("17 0303 0050") + new string('x', 80);

        Conversation talk = new Conversation().Server(Greeting).Client(Packet(1, Login(false)[4..36]) + handshake).Server(handshake)
            .Encrypt("me", Login(false)).Client(record).Server(record).Encrypt("me", Query("COMMIT")).Client(record).Server(record);

        Assert.Equal(["COMMIT", "COMMIT => 85 bytes, encrypted"], talk.Lines);
    }

    [Theory]
    [InlineData(true, "SET AUTOCOMMIT = 1; UPDATE t SET n = 1; SELECT ROW_COUNT()")]
    [InlineData(true, "INSERT INTO t VALUES (1)", "start transaction", "ROLLBACK TO s")]
    [InlineData(false, "INSERT INTO t VALUES (1)", "start transaction", "commit")]
    [InlineData(false, "INSERT INTO t VALUES (1); UPDATE t SET n = 1")]
    [InlineData(false, "commit", "start transaction")]
    public void A_deadlock_is_injected_only_where_a_server_has_one(bool isPossible, string sql, params string[] earlier)
    {
        var conversation = new MySqlConversation();
        (byte[] request, byte[] ok) = (Encoding.Latin1.GetBytes(Query(sql)), Encoding.Latin1.GetBytes(Ok));
        foreach (string packet in earlier.Select(Query).Prepend(Login(false)))
        {
            conversation.OnAnswered(Encoding.Latin1.GetBytes(packet), ok);
        }

        ObservedCall call = conversation.Describe(request, conversation.Refuse(request, ok))!;

        Assert.Equal((isPossible, true, true), (call.Faults.Contains(MachineFaultKind.TransientError), call.Writes, call.IsError));
        Assert.Equal(("app", "shop"), conversation.SessionIn(request));
        Assert.Equal([ok.Length], Enumerable.Range(0, ok.Length + 1).Where(i => conversation.EndOfAnswer(request, ok.AsSpan(0, i)) > 0));
    }

    [Fact]
    public void Rare_commands_do_not_shift_later_answers() => Assert.Equal(
        ["INSERT INTO t VALUES (?) => INSERT 1", "LOAD DATA LOCAL INFILE 'a' INTO TABLE t => OK", "DELETE FROM t => DELETE 1"],
        RareCommands().Answers);

    [Fact]
    public void A_server_may_send_an_error_in_place_of_its_greeting() => Assert.Equal(
        ["ERROR 1040: Too many connections"], new Conversation().Server(Packet(0, Hex("FF 1004") + "Too many connections")).Lines);

    [Fact]
    public void A_session_has_the_user_of_its_latest_complete_login()
    {
        var conversation = new MySqlConversation();
        byte[] login = Encoding.Latin1.GetBytes(Login(false)), query = Encoding.Latin1.GetBytes(Query("COMMIT"));

        conversation.Describe(login.AsSpan(0, 37), []);
        conversation.OnAnswered(login, []);
        Assert.Equal(("app", "shop"), conversation.SessionIn(query));

        conversation.OnAnswered(Encoding.Latin1.GetBytes(Packet(0, "\u0011other\0\0mall\0")), []);
        Assert.Equal(("other", "mall"), conversation.SessionIn(query));
    }

    internal static Conversation Statements(bool isMySql8)
    {
        // MySQL 8 has query attributes. MariaDB omits known columns, and this client wants the old separators.
        (string attributes, string separator) = isMySql8 ? ("\0\u0001", "") : ("", Packet(4, Hex("FE 0000 0200")));
        return new Conversation().Server(Greeting).Client(Login(isMySql8)).Server(Packet(2, "\u0001\u0003") + Ok)
            .Client(Query(attributes + "SET NAMES utf8mb4;")).Server(Ok)
            .Client(Query(attributes + "UPDATE `t` SET a = 'it\\'s;'; SELECT * FROM t"))
            .Server(Packet(1, Hex("00 02 00 0A00 0000")) + Packet(2, "\u0002") + Columns + separator + Packet(4, "\u00017\ahunter2") + End)
            .Client(Packet(0, "\u0016SELECT * FROM t WHERE a = '?' AND id IN (?, ?)"))
            .Server(Packet(1, Hex("00 09000000 0200 0200 00 0000")) + Columns + separator + Columns + separator)
            .Client(Packet(0, Hex($"17 09000000 00 01000000 {(isMySql8 ? "02 02 01 030000 060000" : "02 01 0300 0600")} FEFFFFFF")))
            .Server((isMySql8 ? Packet(1, "\u0002") + Columns : Packet(1, "\u0002\0") + separator) + Packet(4, Hex("00 08 FEFFFFFF")) + End)
            .Client(Query(attributes + "CREATE USER a IDENTIFIED WITH x BY \"hunter2\""))
            .Server(Packet(1, Hex("FF 2804") + "#42000syntax near 'hunter2'"));
    }

    // Statistics, a list of fields, a bulk execution, and a file with so many packets that their numbers start again.
    internal static Conversation RareCommands() => new Conversation().Server(Greeting).Client(Login(false)).Server(Ok)
        .Client(Packet(0, "\t")).Server(Packet(1, "Uptime: 1"))
        .Client(Packet(0, "\u0004t\0")).Server(Columns + Packet(3, Hex("FE 0000 0200")))
        .Client(Packet(0, "\u0016INSERT INTO t VALUES (?)"))
        .Server(Packet(1, Hex("00 01000000 0000 0100 00 0000")) + Column("?", 3) + Packet(3, Hex("FE 0000 0200")))
        .Client(Packet(0, Hex("FA 01000000 8000 0300 00 07000000"))).Server(Ok)
        .Client(Query("LOAD DATA LOCAL INFILE 'a' INTO TABLE t")).Server(Packet(1, Hex("FB") + "a"))
        .Client(Packet(255, "x") + Packet(0, "y") + Packet(1, "")).Server(Ok)
        .Client(Query("DELETE FROM t")).Server(Ok);

    private static string Packet(int sequence, string payload) => $"{(char)payload.Length}\0\0{(char)sequence}{payload}";

    private static string Query(string sql) => Packet(0, $"\u0003{sql}");

    private static string Login(bool hasAttributes) =>
        Packet(1, Hex(hasAttributes ? "08820009" : "08820000") + new string('\0', 28) + "app\0\ahunter2shop\0");

    private static string Column(string name, int type) =>
        Packet(2, $"\u0003def\0\0\0{(char)name.Length}{name}\0" + Hex($"0C 2D00 00000000 {type:X2} 0000 00 0000"));
}
