using System.Text;
using SimGraph.Hosting.Model.Servers.MySql;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting.Calls;

/// <summary>The expected errors are those of MariaDB 10.11 and MySQL 8.4 after a real deadlock.</summary>
public sealed class MySqlXaTests
{
    private const string Update = "UPDATE t SET n = 1";

    private static readonly byte[] Ok = MySqlPackets.Create(1, [0, 0, 0, 2, 0, 0, 0]);
    private static readonly byte[] Idle = MySqlPackets.ErrorOf(1399, "XAE07", "IDLE state");

    private readonly MySqlConversation _conversation = new();

    public MySqlXaTests() => _conversation.OnAnswered(MySqlPackets.Create(1, [8, 0x82, .. new byte[30], .. "app\0\0shop\0"u8]), Ok);

    [Theory]
    [InlineData("INSERT INTO t VALUES (1)", null, 1399, 1614)]
    [InlineData("XA END 'a;', 'b'", null, 1399, 1614)]
    [InlineData("COMMIT", null, 1399, 1399)]
    [InlineData("XA PREPARE 'a;', 'b'", "XA END 'a;', 'b'", 1399, 1399)]
    [InlineData("XA COMMIT 'a;', 'b' ONE PHASE", "XA ROLLBACK 'a;', 'b'", 1614, 1614)]
    public void After_a_deadlock_a_transaction_can_only_be_ended(string sql, string? replacement, int ofMariaDb, int ofMySql)
    {
        foreach (bool isMariaDb in new[] { true, false })
        {
            InjectDeadlock(isMariaDb);
            bool ends = sql.StartsWith("XA COMMIT", StringComparison.Ordinal);

            Assert.True(_conversation.DependsOnRefusal(Query(sql)));
            Assert.Equal(Query(replacement ?? sql), _conversation.MakeFail(Query(sql)));
            byte[] answer = _conversation.Refuse(Query(sql), ends ? Ok : Idle);
            _conversation.OnAnswered(Query(sql), answer);

            Assert.Equal(isMariaDb ? ofMariaDb : ofMySql, MySqlPackets.ErrorIn(answer));
            Assert.Equal(!ends, _conversation.IsInTransaction);
            _conversation.OnAnswered(Query("XA ROLLBACK 'a;', 'b'"), Ok);
            Assert.False(_conversation.DependsOnRefusal(Query(sql)));
        }
    }

    [Theory]
    [InlineData("DO RELEASE_LOCK('a')")]
    [InlineData("XA COMMIT 'a'")]
    [InlineData(Update, "XA START 'a'", "XA END 'a'")]
    public void These_may_write_but_cannot_deadlock(string sql, params string[] earlier)
    {
        Array.ForEach(earlier, statement => _conversation.OnAnswered(Query(statement), Ok));

        Assert.True(_conversation.Describe(Query(sql), [])!.Writes);
        Assert.DoesNotContain(MachineFaultKind.TransientError, _conversation.Describe(Query(sql), [])!.Faults);
    }

    [Theory]
    [InlineData(false, 1, (int)'1')]
    [InlineData(true, 1, (int)'0')]
    [InlineData(true, (int)MySqlPackets.Null)]
    public void A_lock_is_refused_with_zero_or_null(bool isRefused, params int[] row)
    {
        byte[] column = [3, .. "def"u8, 0, 0, 0, 1, (byte)'n', 0, 12, 63, 0, 1, 0, 0, 0, 3, 0, 0, 0, 0, 0];
        byte[] end = [MySqlPackets.Eof, 0, 0, 2, 0];
        byte[][] packets = [[1], column, end, [.. row.Select(static value => (byte)value)], end];
        byte[] answer = [.. packets.SelectMany(static (packet, index) => MySqlPackets.Create((byte)(index + 1), packet))];

        Assert.Equal(isRefused, _conversation.Describe(Query("SELECT GET_LOCK('a', 0)"), answer)!.AnswersNo);
    }

    private static byte[] Query(string sql) => MySqlPackets.Create(0, [MySqlPackets.Query, .. Encoding.UTF8.GetBytes(sql)]);

    private void InjectDeadlock(bool isMariaDb)
    {
        _conversation.OnAnswered(Query("XA START 'a;', 'b';"), Ok);
        byte[] answers = [.. Ok, .. Ok, .. Ok, .. Ok, .. isMariaDb ? MySqlPackets.ErrorOf(1064, "42000", "syntax") : Ok];

        Assert.Contains("XA ROLLBACK 'a;', 'b'", Encoding.UTF8.GetString(_conversation.MakeFail(Query(Update))), StringComparison.Ordinal);
        Assert.Null(_conversation.EndOfAnswer(Query(Update), answers.AsSpan(..^1)));
        Assert.Equal(answers.Length, _conversation.EndOfAnswer(Query(Update), answers));
        _conversation.OnAnswered(Query(Update), _conversation.Refuse(Query(Update), answers));
    }
}
