using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using Xunit;
using static SimGraph.Tests.Messages.Conversation;

namespace SimGraph.Tests.Messages;

public sealed class ProtocolTests
{
    private const string Secret = "xyzzy42";
    private const string Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    internal static Conversation Http => new Conversation()
        .Client($"HEAD /a HTTP/1.1\r\nAuthorization: Basic {Secret}\r\n\r\nGET /value?api_key={Secret}&n=1 HTTP/1.1\r\nHost: x\r\n\r\n")
        .Server("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n")
        .Server($"HTTP/1.1 200 OK\r\nSet-Cookie: a={Secret}\r\nTransfer-Encoding: chunked\r\n\r\n1;x\r\n4\r\n1\r\n2\r\n0\r\n\r\n")
        .Client("POST /users HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 22\r\n\r\n")
        .Server("HTTP/1.1 100 Continue\r\n\r\n")
        .Client($"{{\"password\":\"{Secret}\"}}")
        .Server("HTTP/1.1 503 Unavailable\r\nContent-Length: 2\r\n\r\n\u0001\u0002")
        .Client("GET /token HTTP/1.1\r\n\r\n")
        .Server($"HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n{Secret}")
        .Client("GET /chat HTTP/1.1\r\nUpgrade: websocket\r\n\r\n")
        .Server("HTTP/1.1 101 Switching Protocols\r\n\r\n")
        .Server(Secret);

    // The first two blocks of headers are the example C.4 of RFC 7541.
    internal static Conversation Http2 => new Conversation()
        .Client(Preface + Frame(4, 0, 0, string.Empty) + Frame(1, 5, 1, Hex("8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff")))
        .Client(Frame(1, 1, 3, Hex("8286 85be 5886")) + Frame(9, 4, 3, Hex("a8eb 1064 9cbf")))
        .Server(Frame(1, 5, 3, Hex("8d")) + Frame(1, 4, 1, Hex("88")) + Frame(0, 9, 1, "\u00024\0\0"))
        .Client(Frame(1, 4, 5, Header(":path", "/shop.Cart/Add") + Header("content-type", "application/grpc") + Header("cookie", Secret)))
        .Client(Frame(0, 0, 5, Hex("00 0000")) + Frame(0, 1, 5, Hex("000e 0a05") + "apple" + Hex("109601 1a020801")))
        .Server(Frame(1, 4, 5, Hex("88") + Header("content-type", "application/grpc")) + Frame(0, 0, 5, Hex("00 00000002 0803")))
        .Server(Frame(1, 5, 5, Header("grpc-status", "0")))
        .Client(Frame(1, 4, 7, Header(":path", "/shop.Users/Login") + Hex("c0")) + Frame(0, 1, 7, Hex("00 00000009 0a07") + Secret))
        .Server(Frame(1, 5, 7, Hex("88 bf") + Header("grpc-status", "14") + Header("grpc-message", "try%20later")));

    internal static Conversation Postgres => new Conversation()
        .Client(Hex("00000008 04d2162f")).Server("N")
        .Client(Hex("00000010 00030000") + "user\0a\0\0").Server(Pg('R', Number(3, 4)))
        .Client(Pg('p', $"{Secret}\0")).Server(Pg('R', Number(0, 4)) + Pg('Z', "I"))
        .Client(Pg('P', "s\0SELECT cents WHERE id = $1\0" + Hex("0001 00000017")) + Pg('D', "Ss\0") + Pg('S', string.Empty))
        .Server(Pg('1', string.Empty) + Pg('T', Hex("0001") + "cents\0" + Hex("00000000 0000 000006a4 ffff ffffffff 0000")) + Pg('Z', "I"))
        .Client(Pg('B', "\0s\0" + Hex("0001 0001 0001 00000004 fffffffe 0001 0001")) + Pg('E', "\0\0\0\0\0") + Pg('S', string.Empty))
        .Server(Pg('D', Hex("0001 0000000c 0002 0000 0000 0002 0064 1388")) + Pg('C', "SELECT 1\0") + Pg('Z', "I"))
        .Client(Pg('Q', $"ALTER ROLE a PASSWORD '{Secret}'\0")).Server(Pg('E', "SERROR\0C42501\0Mdenied\0\0") + Pg('Z', "I"))
        .Client(Pg('P', "\0INSERT INTO t (pwd) VALUES ($1)\0\0\0") + Pg('B', "\0\0" + Hex("0000 0001 00000007") + Secret + "\0\0"))
        .Client(Pg('E', "\0\0\0\0\0") + Pg('S', string.Empty)).Server(Pg('C', "INSERT 0 1\0") + Pg('Z', "I"))
        .Client(Pg('Q', "COMMIT AND CHAIN\0")[..11]);

    internal static Conversation Redis => new Conversation()
        .Client(Resp("HELLO", "3", "AUTH", "me", Secret) + Resp("AUTH", Secret)).Server("%1\r\n+proto\r\n:3\r\n+OK\r\n")
        .Client(Resp("subscribe", "a", "b") + Resp("MGET", "x", "y"))
        .Server(">3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:1\r\n>3\r\n$9\r\nsubscribe\r\n$1\r\nb\r\n:2\r\n")
        .Server(">3\r\n$7\r\nmessage\r\n$1\r\na\r\n$2\r\nhi\r\n|1\r\n+ttl\r\n:1\r\n*2\r\n$1\r\n4\r\n_\r\n")
        .Client(Resp("HSET", "user:1", "password", Secret)).Server("-READONLY replica\r\n");

    private static Conversation[] All => [Http, Http2, Postgres, Redis];

    [Fact]
    public void Http_answers_belong_to_their_requests() => Assert.Equal(
        [
            "HEAD /a", "GET /value?api_key=***&n=1", "HEAD /a => 200", "GET /value?api_key=***&n=1 => 200 \"42\"",
            "POST /users {\"password\":\"***\"}", "POST /users {\"password\":\"***\"} => 503 (2 bytes)",
            "GET /token", "GET /token => 200 (7 bytes)", "GET /chat", "GET /chat => 101", "7 bytes",
        ],
        Http.Lines);

    [Fact]
    public void Http2_streams_and_grpc_calls_are_decoded()
    {
        const string Add = "shop.Cart/Add {1: \"apple\", 2: 150, 3: {1: 1}}";
        Assert.Equal(
            [
                "GET /", "GET /index.html", "GET /index.html => 404", "GET / => 200 \"4\"", Add, $"{Add} => OK {{1: 3}}",
                "shop.Users/Login (9 bytes)", "shop.Users/Login (9 bytes) => UNAVAILABLE: try later",
            ],
            Http2.Lines);
        Assert.Contains(Http2.Messages, message => message.Detail == "cache-control: no-cache");
    }

    [Fact]
    public void Postgres_statements_have_their_parameters_and_results() => Assert.Equal(
        [
            "SELECT cents WHERE id = -2", "SELECT cents WHERE id = -2 => 1 row: 100.50",
            "ALTER ROLE a PASSWORD '***'", "ALTER ROLE a PASSWORD '***' => ERROR 42501: denied",
            "INSERT INTO t (pwd) VALUES (***)", "INSERT INTO t (pwd) VALUES (***) => INSERT 1", "COMMIT (incomplete)",
        ],
        Postgres.Lines);

    [Theory]
    [InlineData("$1", 1082, "00002554", "'2026-03-01'")]
    [InlineData("$1", 1082, "7fffffff", "'infinity'")]
    [InlineData("$1", 1082, "7ffffffe", "(4 bytes)")]
    [InlineData("$1", 1083, "00000000d69b4520", "'01:00:00.5'")]
    [InlineData("$1", 1266, "00000000d693a400 ffffe3e0", "'01:00:00+02:00'")]
    [InlineData("$1", 1186, "0000000011e1a300 00000002 00000001", "'1 month 2 days 00:05:00'")]
    [InlineData("$1", 869, "02200004 0a000001", "'10.0.0.1/32'")]
    [InlineData("$1", 1007, "00000001 00000001 00000017 00000002 00000001 00000004 00000007 ffffffff", "ARRAY[7, NULL]")]
    [InlineData("$1", 1007, "00000000 00000000 00000017", "ARRAY[]")]
    [InlineData("pwd, $1", 1009, "00000001 00000000 00000019 00000001 00000001 00000001 61", "pwd, ARRAY[***]")]
    [InlineData("pwd FROM t WHERE name = $1", 25, "61", "pwd FROM t WHERE name = 'a'")]
    [InlineData("pwd FROM t WHERE salt = $1", 25, "61", "pwd FROM t WHERE salt = ***")]
    [InlineData("1 FROM t WHERE a = $1 AND b = 'c'", 25, "707764", "1 FROM t WHERE a = '***' AND b = '***'")]
    [InlineData("'costs $1', $1", 25, "4f2742", "'costs $1', 'O''B'")]
    [InlineData(@"'\', $1, E'\' $1', ""$1"", a$1", 21, "0007", @"'\', 7, E'\' $1', ""$1"", a$1")]
    [InlineData("$$ $1 $$, $a$ ' $a$ /* $1' */, $1 -- $1", 21, "0007", "$$ $1 $$, $a$ ' $a$ /* $1' */, 7 -- $1")]
    public void Postgres_parameters_become_literals_outside_of_quotes(string sql, int type, string value, string expected) => Assert.Equal(
        [$"SELECT {expected}"],
        new Conversation().Client(Hex("00000010 00030000") + "user\0a\0\0" + Pg('P', $"\0SELECT {sql}\0{Number(1, 2)}{Number(type, 4)}"))
            .Client(Pg('B', Hex("0000 0001 0001 0001") + Number(Hex(value).Length, 4) + Hex(value) + "\0\0") + Pg('E', "\0\0\0\0\0"))
            .Lines);

    [Fact]
    public void Redis_pushes_do_not_answer_a_command() => Assert.Equal(
        [
            "SUBSCRIBE a b", "MGET x y", "SUBSCRIBE a b => [\"subscribe\", \"a\", 1]", "SUBSCRIBE a b => [\"subscribe\", \"b\", 2]",
            "[\"message\", \"a\", \"hi\"]", "MGET x y => [\"4\", nil]",
            "HSET user:1 password ***", "HSET user:1 password *** => READONLY replica",
        ],
        Redis.Lines);

    [Fact]
    public void A_binary_key_of_sixteen_bytes_belongs_to_the_application_unless_a_driver_checks_the_role_with_it()
    {
        string key = Hex("000102030405060708090a0b0c0d0e0f");
        Conversation conversation = new Conversation().Client(Resp("SET", key, "replica_read_only", "PX", "1", "NX"))
            .Client(Resp("GET", key)).Client(Resp("EXISTS", key)).Client(Resp("SET", key, "7"));

        Assert.Equal([true, false, false, false], conversation.Messages.Select(static message => message.IsRoutine));
    }

    [Fact]
    public void Only_the_messages_of_a_client_expect_an_answer() =>
        Assert.All(Redis.Messages, static message => Assert.Equal(message.From == "me", message.ExpectsAnswer));

    [Fact]
    public void Only_failures_are_errors() => Assert.Equal(
        ["503 (2 bytes)", "404", "UNAVAILABLE: try later", "ERROR 42501: denied", "READONLY replica"],
        All.SelectMany(sample => sample.Messages).Where(message => message.IsError).Select(message => message.Text));

    [Fact]
    public void A_connection_that_is_cut_at_any_byte_shows_no_part_of_a_secret()
    {
        foreach (List<TraceRecord> events in All.Select(sample => sample.Events))
        {
            foreach (TraceRecord send in events.Where(record => record.Payload is not null))
            {
                IEnumerable<TraceMessage> messages = Enumerable.Range(1, send.Payload!.Length).SelectMany(length =>
                    MessageReader.Read(
                        [.. events.Take((int)send.Number - 1), send with { Payload = send.Payload[..length] }], ServerProtocols.All));
                Assert.DoesNotContain(messages, message => (message.Text + message.Detail).Contains(Secret[..3], StringComparison.Ordinal));
            }
        }
    }

    private static string Frame(int type, int flags, int stream, string body) =>
        Number(body.Length, 3) + (char)type + (char)flags + Number(stream, 4) + body;

    private static string Header(string name, string value) => $"@{(char)name.Length}{name}{(char)value.Length}{value}";

    private static string Resp(params string[] words) =>
        $"*{words.Length}\r\n" + string.Concat(words.Select(w => $"${w.Length}\r\n{w}\r\n"));
}
