using SimGraph.Rules.Substitution;
using Xunit;

namespace SimGraph.Tests.Rules.Substitution;

public sealed class SessionOverlapsTests
{
    [Theory]
    [InlineData("reader", "SELECT FROM stock", true, "stock")]
    [InlineData("reader", "SELECT FROM stock", false, null)]
    [InlineData("reader", "SELECT FROM prices", true, null)]
    [InlineData("writer", "SELECT FROM stock", true, null)]
    public void A_transaction_contends_with_other_readers_of_its_table(string session, string query, bool isInTransaction, string? table)
    {
        var sessions = new SessionOverlaps();

        sessions.OnSent("writer", "UPDATE stock", isInTransaction);
        sessions.OnSent(session, query, isInTransaction: false);

        Assert.Equal(table, sessions.ContendedTable);
    }

    [Fact]
    public void An_ended_session_holds_no_locks()
    {
        var sessions = new SessionOverlaps();

        sessions.OnSent("writer", "UPDATE stock", isInTransaction: true);
        sessions.OnEnded("writer");
        sessions.OnSent("reader", "SELECT FROM stock", isInTransaction: true);

        Assert.Null(sessions.ContendedTable);
        Assert.Equal("stock", Assert.Single(sessions.WrittenTables));
    }
}
