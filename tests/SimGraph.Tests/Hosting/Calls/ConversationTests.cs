using System.Text;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Servers.PostgreSql;
using SimGraph.Hosting.Model.Servers.Redis;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;
using Xunit;
using static SimGraph.Hosting.Model.Servers.PostgreSql.PostgresFrames;

namespace SimGraph.Tests.Hosting.Calls;

public sealed class ConversationTests
{
    private const string Serializable = "BEGIN TRANSACTION ISOLATION LEVEL SERIALIZABLE";
    private const string Insert = "INSERT INTO t VALUES ($1)";
    private const string Update = "UPDATE t SET n = $1";

    [Theory]
    [InlineData("SELECT n FROM t1 WHERE id IN (1, -2, 3) AND name = 'it''s';\n", "SELECT n FROM t1 WHERE id IN (?) AND name = ?")]
    [InlineData("-- tag\nINSERT INTO t\nVALUES (@p0, @p1), (@p2, @p3)", "INSERT INTO t VALUES (?)")]
    [InlineData("SELECT t.first_name, t.last_name, t.street, t.city\nFROM t WHERE id = $1", "SELECT ... FROM t WHERE id = ?")]
    [InlineData("SELECT t.first_name, t.last_name, t.password, t.city FROM t", "SELECT t.password, ... FROM t")]
    public void The_name_of_a_statement_has_no_values(string sql, string name) => Assert.Equal(name, SqlText.ShapeOf(SqlText.Shorten(sql)));

    [Fact]
    public void A_call_has_the_same_name_on_a_pooled_connection_and_when_it_is_prepared()
    {
        var conversation = new PostgresConversation();
        byte[] pooled = [.. Create('Q', "DISCARD ALL\0"), .. Execute(Update)];
        byte[] answers = [.. Answer("DISCARD ALL", 'I'), .. Answer("UPDATE 1", 'I')];
        conversation.OnAnswered([.. Create('P', $"p\0{Update}\0\0\0"), .. Create('S', "")], Create('Z', "I"));

        ObservedCall call = conversation.Describe(pooled, answers)!;

        Assert.Equal(("UPDATE t SET n = ?", "UPDATE t SET n = 30", "UPDATE 1", true), (call.Name, call.Text, call.Answer, call.Writes));
        Assert.Equal(call.Name, conversation.Describe(Bind("p"), [])!.Name);
        Assert.Null(conversation.Describe(Create('Q', "DISCARD ALL\0"), []));
        AssertEndsOnlyWhenComplete(conversation, pooled, answers);
    }

    [Theory]
    [InlineData(null, "SELECT n FROM t")]
    [InlineData(null, Insert)]
    [InlineData(null, "SELECT n FROM t FOR UPDATE SKIP LOCKED")]
    [InlineData(null, "COMMIT", "BEGIN", Update)]
    [InlineData("40P01", Update)]
    [InlineData("40P01", "CALL transfer($1)")]
    [InlineData("40001", "select*from\"t\"", Serializable, Insert)]
    [InlineData("40P01", "SELECT n FROM t FOR UPDATE", "BEGIN")]
    [InlineData("40P01", Insert, "BEGIN", Update)]
    [InlineData("40001", Update, "BEGIN TRANSACTION ISOLATION LEVEL REPEATABLE READ")]
    [InlineData("40001", Insert, Serializable)]
    [InlineData("40001", "COMMIT", Serializable, Insert)]
    public void PostgreSQL_refuses_only_what_another_transaction_can_make_fail(string? code, string sql, params string[] earlier)
    {
        var conversation = new PostgresConversation();
        Array.ForEach(earlier, statement => conversation.OnAnswered(Execute(statement), Answer("OK", 'T')));
        bool commits = sql == "COMMIT";
        byte[] request = commits ? Create('Q', "COMMIT\0") : Execute(sql);

        Assert.Equal(code is not null, conversation.Describe(request, [])!.Faults.Contains(MachineFaultKind.TransientError));
        if (code is not null)
        {
            byte[] failing = conversation.MakeFail(request);
            byte[] real = commits ? Answer("ROLLBACK", 'I') : [.. Create('E', "SERROR\0C34000\0\0"), .. Create('Z', "E")];
            byte[] refusal = conversation.Refuse(request, real);
            Assert.Equal(commits ? "Q" : "PBEES", string.Concat(In(failing).Select(static frame => frame.Type)));
            Assert.DoesNotContain("COMMIT", Encoding.ASCII.GetString(failing), StringComparison.Ordinal);
            Assert.StartsWith($"ERROR {code}:", conversation.Describe(request, refusal)!.Answer, StringComparison.Ordinal);
            Assert.Equal(code == "40001", conversation.Describe(request, refusal)!.IsSerializationFailure);
            Assert.Equal(real[^1], refusal[^1]);
        }
    }

    [Fact]
    public void Reading_a_statement_does_not_change_the_encoding_of_its_call()
    {
        var call = new ObservedCall("DELETE FROM a", "DELETE FROM a");
        string unread = RecordCodec.Encode(call);

        Assert.Same(call.Statements[0].Facts, (call with { Step = 1 }).Statements[0].Facts);

        Assert.Equal(unread, RecordCodec.Encode(call));
        Assert.Equal(["a"], TableNames.WrittenBy(RecordCodec.Decode<ObservedCall>(unread)));
    }

    [Fact]
    public void Redis_refuses_each_command_of_a_call_but_none_within_a_transaction()
    {
        byte[] request = [.. "*1\r\n$4\r\nPING\r\n*2\r\n$3\r\nDEL\r\n$7\r\nprice:1\r\n"u8];
        Conversation conversation = ServerProtocols.ConversationOf(request)!;

        ObservedCall call = conversation.Describe(request, "+PONG\r\n:1\r\n"u8)!;

        Assert.Equal(("DEL", "DEL price:1", "1", true), (call.Name, call.Text, call.Answer, call.Writes));
        Assert.True(call.Removes);
        Assert.Contains(MachineFaultKind.TransientError, call.Faults);
        AssertEndsOnlyWhenComplete(conversation, request, conversation.Refuse(request, []));
        conversation.OnAnswered("*1\r\n$5\r\nMULTI\r\n"u8, "+OK\r\n"u8);
        Assert.DoesNotContain(MachineFaultKind.TransientError, conversation.Describe(request, [])!.Faults);
    }

    [Theory]
    [InlineData("SELECT 2; MGET a:1 b; hset c:7 f v", "a:* b", "c:*")]
    [InlineData("MULTI; MSET a 1 b 2; EXEC", "", "a b")]
    [InlineData("EVALSHA 0f 1 a b", "", "a")]
    [InlineData("GET a; EVAL script 0", "", "")]
    [InlineData("SET a 1; FLUSHDB", "", "")]
    public void A_call_to_Redis_names_all_of_its_keys_or_none(string commands, string read, string written)
    {
        byte[] request = RedisCommands.Encode(commands.Split("; ").Select(static command => command.Split(' ')));

        ObservedCall call = new RedisConversation().Describe(request, [])!;

        Assert.Equal((read, written), (string.Join(' ', TableNames.ReadBy(call)), string.Join(' ', TableNames.WrittenBy(call))));
    }

    [Theory]
    [InlineData("POST /v1/orders/17/pay?x=1", "Accept: */*", 200, 2)]
    [InlineData("POST /v1/orders/17/pay", "Idempotency-Key: 17", 200, 1)]
    [InlineData("POST /v1/orders/17/pay", "Accept: */*", 409, 0)]
    [InlineData("PUT /v1/orders/17/pay", "Accept: */*", 200, 1)]
    [InlineData("DELETE /v1/orders/17", "Accept: */*", 200, 1)]
    [InlineData("GET /v1/orders/17", "Accept: */*", 200, 0)]
    [InlineData("POST /graphql", "Accept: */*", 200, 2)]
    public void A_repeated_HTTP_call_has_one_effect_for_each_key(string start, string header, int status, int effects)
    {
        const string Body = "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n";
        byte[] request = Encoding.ASCII.GetBytes($"{start} HTTP/1.1\r\n{header}\r\n{Body}");
        byte[] answer = Encoding.ASCII.GetBytes($"HTTP/1.1 {status} Text\r\n{Body}");
        Conversation conversation = ServerProtocols.ConversationOf(request)!;

        ObservedCall call = conversation.Describe(request, answer)!;

        string name = start.Split('?')[0].Replace("17", "*", StringComparison.Ordinal);
        Assert.Equal(Enumerable.Repeat(name, effects), CallWatch.EffectsOf([call, call]).Select(static one => one.Effect));
        AssertEndsOnlyWhenComplete(conversation, request, answer);
    }

    [Fact]
    public void An_HTTP_call_keeps_its_whole_address_and_body()
    {
        string address = $"/stock?token={new string('a', 3000)}";
        string body = $"password={new string('b', 5000)}";

        Assert.Equal((address, body), (Put(body).Address, Put(body).Body));
        Assert.NotEqual(Put(body).IdempotencyKey, Put($"{body}c").IdempotencyKey);
        Assert.NotEqual(Put("\u00fe").Body, Put("\u00ff").Body);

        ObservedCall Put(string content) => new HttpConversation()
            .Describe(Encoding.Latin1.GetBytes($"PUT {address} HTTP/1.1\r\nContent-Length: {content.Length}\r\n\r\n{content}"), [])!;
    }

    [Fact]
    public void The_statements_of_a_call_have_all_their_tables()
    {
        string sql = $"SELECT '{new string(';', 3000)}' FROM a; -- don't\nUPDATE tokens2 SET secret = 'x', n = 1";

        ObservedCall call = new PostgresConversation().Describe(Create('Q', $"{sql}\0"), [])!;

        Assert.Equal(["SELECT ? FROM a", "UPDATE tokens2 SET secret = ?, n = ?"], call.Statements.Select(static sql => sql.Text));
        Assert.True(call.Writes);
    }

    [Theory]
    [InlineData("select überweise($1)", true)]
    [InlineData("SELECT * FROM bank.\"Move\" (1)", true)]
    [InlineData("SELECT count(*) FROM (SELECT 'f(1)' FROM t WHERE id = ANY ($1) AND n IN (1, 2)) AS u", false)]
    public void A_query_may_write_if_it_calls_a_function(string sql, bool writes) =>
        Assert.Equal(writes, new PostgresConversation().Describe(Execute(sql), [])!.Writes);

    [Fact]
    public void The_data_of_a_COPY_is_a_call_that_ends_with_the_commit()
    {
        var conversation = new PostgresConversation();
        conversation.OnAnswered(Create('Q', "copy t from stdin\0"), Create('G', "\0\0\0"));
        byte[] data = [.. Create('d', "5\n"), .. Create('c', string.Empty)];

        ObservedCall call = conversation.Describe(data, Answer("COPY 1", 'I'))!;

        Assert.Equal(("the data of copy t from stdin", "COPY 1", true), (call.Name, call.Answer, call.Writes));
        Assert.False(conversation.IsComplete(Create('d', "5\n")));
        AssertEndsOnlyWhenComplete(conversation, data, Answer("COPY 1", 'I'));
    }

    [Theory]
    [InlineData("7", false)]
    [InlineData("8", true)]
    public void The_client_sees_nothing_of_a_probe_however_the_answer_is_divided(string countAfter, bool hasWritten)
    {
        byte[] bound = [.. Create('1', ""), .. Create('2', "")];
        byte[] result = [.. Create('D', "13E"), .. Create('C', "SELECT 1\0")];
        byte[] answer = [.. bound, .. Count("7"), .. result, .. Count(countAfter), .. Create('Z', "I")];

        Assert.All(Enumerable.Range(1, answer.Length), size =>
        {
            IWriteProbe probe = new PostgresConversation().ProbeWrites(Execute("SELECT f($1)"))!;
            Assert.Equal([.. bound, .. result, .. Create('Z', "I")], answer.Chunk(size).SelectMany(part => probe.Filter(part)).ToArray());
            Assert.Equal(hasWritten, probe.HasWritten);
        });

        byte[] Count(string rows) => [.. bound, .. Create('D', rows), .. Create('C', "SELECT 1\0"), .. Create('3', ""), .. Create('3', "")];
    }

    [Fact]
    public void After_a_savepoint_only_the_same_values_meet_a_conflict_again_even_if_reports_hide_them()
    {
        const string Change = "UPDATE users SET password = $1";
        var conversation = new PostgresConversation();
        conversation.OnAnswered(Execute(Serializable), Answer("BEGIN", 'T'));
        byte[] refusal = conversation.Refuse(Execute(Change, "first"), [.. Create('E', "SERROR\0C34000\0\0"), .. Create('Z', "E")]);
        conversation.OnAnswered(Execute(Change, "first"), refusal);
        conversation.OnAnswered(Execute("ROLLBACK TO SAVEPOINT a"), Answer("ROLLBACK", 'T'));

        Assert.Equal(conversation.Describe(Execute(Change, "first"), [])!.Text, conversation.Describe(Execute(Change, "other"), [])!.Text);
        Assert.True(conversation.DependsOnRefusal(Execute(Change, "first")));
        Assert.False(conversation.DependsOnRefusal(Execute(Change, "other")));
    }

    [Theory]
    [InlineData("f", true)]
    [InlineData("\0", true)]
    [InlineData("t", false)]
    [InlineData("\u0001", false)]
    [InlineData("", false)]
    public void An_attempt_to_take_a_lock_is_refused_with_false(string value, bool isRefused)
    {
        byte[] answer = [.. Create('D', $"\0\u0001\0\0\0{(char)value.Length}{value}"), .. Answer("SELECT 1", 'I')];

        Assert.Equal(isRefused, new PostgresConversation().Describe(Execute("SELECT pg_try_advisory_lock($1)"), answer)!.AnswersNo);
    }

    [Fact]
    public void A_null_parameter_is_counted_but_not_a_text_that_says_NULL()
    {
        byte[] bound = Create('B', "\0\0\0\0\0\u0001....\0\0");
        bound.AsSpan(^6..^2).Fill(0xFF);
        byte[] withNull = [.. Create('P', $"\0{Update}\0\0\0"), .. bound, .. Create('E', "\0\0\0\0\0"), .. Create('S', string.Empty)];

        Assert.Equal(1, new PostgresConversation().Describe(withNull, [])!.NullParameters);
        Assert.Equal(0, new PostgresConversation().Describe(Execute(Update, "NULL"), [])!.NullParameters);
        Assert.Equal(2, SqlText.CountNulls("INSERT INTO \"NULL\" VALUES (NULL, 'NULL', null, nullable) -- NULL"));
    }

    private static void AssertEndsOnlyWhenComplete(Conversation conversation, byte[] request, byte[] answer)
    {
        Assert.True(conversation.IsComplete(request));
        Assert.False(conversation.IsComplete(request.AsSpan(..^1)));
        Assert.All(Enumerable.Range(1, answer.Length - 1), cut => Assert.Null(conversation.EndOfAnswer(request, answer.AsSpan(..cut))));
        Assert.Equal(answer.Length, conversation.EndOfAnswer(request, answer));
    }

    private static byte[] Execute(string sql, string value = "30") => [.. Create('P', $"\0{sql}\0\0\0"), .. Bind(string.Empty, value)];

    private static byte[] Bind(string statement, string value = "30") =>
    [
        .. Create('B', $"\0{statement}\0\0\0\0\u0001\0\0\0{(char)value.Length}{value}\0\0"),
        .. Create('E', "\0\0\0\0\0"),
        .. Create('S', string.Empty),
    ];

    private static byte[] Answer(string tag, char state) => [.. Create('C', $"{tag}\0"), .. Create('Z', $"{state}")];
}
