using SimGraph.Rules.Calls;
using Xunit;

namespace SimGraph.Tests.Rules.Calls;

public sealed class SqlReaderTests
{
    [Theory]
    [InlineData("SELECT * FROM shop.\"Order Lines\" JOIN [a b] ON x JOIN `c` ON y FOR UPDATE OF c", "Order Lines,a b,c", "")]
    [InlineData("INSERT INTO jobs.state SELECT * FROM ONLY a ON CONFLICT (id) DO UPDATE SET n = 1", "a", "jobs.state")]
    [InlineData("update or ignore a set note = 'from b' -- join c", "", "a")]
    [InlineData("WITH old AS (DELETE FROM \"a.b\" RETURNING *) INSERT INTO c TABLE old", "a.b", "a.b,c")]
    [InlineData("SELECT \"Copy of\", m.from AS sender FROM", "", "")]
    [InlineData("select*from\"t\"", "t", "")]
    public void Tables_follow_keywords_only(string sql, string read, string written)
    {
        var call = new ObservedCall(sql, sql);

        Assert.Equal((read, written), (string.Join(',', TableNames.ReadBy(call)), string.Join(',', TableNames.FullNamesWrittenBy(call))));
    }

    [Fact]
    public void Conditions_name_their_columns()
    {
        SqlFacts facts = Read("UPDATE t SET a = 1 WHERE t.b = $1 AND lower(c) = lower(@c) AND d <= 2 AND e <> 3 AND f IS NOT NULL");

        Assert.Equal(
            ["UpdatedOrDeleted t", "EqualToValue b", "Called lower", "EqualToValue c", "Called lower", "BelowValue d", "TestedForNull f"],
            facts.Names.Select(static name => $"{name.Use} {name.Name}"));
        Assert.Equal("UPDATE t SET a = ?", facts.Outline);
        Assert.Equal("t", Assert.Single(Read("SELECT 1 FROM t WHERE created::date = $1").Names).Name);
    }

    [Theory]
    [InlineData("", false, false, null)]
    [InlineData("SELECT count(*) FROM a WHERE id IN (1) FOR UPDATE SKIP LOCKED", false, false, null)]
    [InlineData("SELECT pay(1) FROM a FOR NO KEY UPDATE", true, true, null)]
    [InlineData("WITH a AS (SELECT 1) UPDATE b SET c = 1", true, true, null)]
    [InlineData("COPY a (b) FROM STDIN", true, false, null)]
    [InlineData("START TRANSACTION", false, false, true)]
    [InlineData("XA COMMIT 'a'", true, false, false)]
    [InlineData("ROLLBACK TO SAVEPOINT a", false, false, null)]
    public void Writes_locks_and_transactions_are_recognized(string sql, bool mayWrite, bool locksRows, bool? opensTransaction)
    {
        SqlFacts facts = new SqlStatement(sql).Facts;

        Assert.Equal((mayWrite, locksRows, opensTransaction), (facts.MayWrite, facts.LocksRows, facts.OpensTransaction));
    }

    [Theory]
    [InlineData("SELECT (SELECT a FROM b LIMIT 1) FROM c LIMIT 40, 20", 20)]
    [InlineData("SELECT a FROM b FETCH FIRST ('5') ROWS ONLY", 5)]
    [InlineData("SELECT a FROM b -- the newest LIMIT 3", 3)]
    public void The_largest_limit_counts(string sql, int? limit) => Assert.Equal(limit, SqlText.LimitOf(sql));

    [Theory]
    [InlineData("BEGIN ISOLATION LEVEL READ COMMITTED; SET TRANSACTION ISOLATION LEVEL REPEATABLE READ", "REPEATABLE READ")]
    [InlineData("SET transaction_isolation=serializable", "SERIALIZABLE")]
    [InlineData("BEGIN ISOLATION LEVEL READ UNCOMMITTED", "READ UNCOMMITTED")]
    [InlineData("BEGIN", null)]
    public void A_strict_isolation_level_counts_first(string sql, string? level) =>
        Assert.Equal(level, new SqlStatement(sql).Facts.Isolation);

    private static SqlFacts Read(string sql) => Assert.Single(SqlStatement.AllIn(sql)).Facts;
}
