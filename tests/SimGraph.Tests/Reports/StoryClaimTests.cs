using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Reports;

/// <summary>A story makes a claim only if the messages prove it. The first row of each theory has that proof.</summary>
public sealed class StoryClaimTests
{
    private const string Read = "SELECT n FROM stock WHERE id = 7";
    private const string Race = "follows a read from before";

    private readonly StoryTrace _trace = new();

    [Theory]
    [InlineData(Read, "stock", "UPDATE 1", "COMMIT", true)]
    [InlineData("SELECT n FROM stock WHERE id = 8", "stock", "UPDATE 1", "COMMIT", false)]
    [InlineData(Read, "visits", "UPDATE 1", "COMMIT", false)]
    [InlineData(Read, "stock", "UPDATE 0", "COMMIT", false)]
    [InlineData(Read, "stock", "UPDATE 1", "ROLLBACK", false)]
    public void A_race_needs_the_same_read_and_two_effective_writes(string read, string table, string tag, string end, bool isRace)
    {
        (int one, int other) = (_trace.Session("api"), _trace.Session("api"));
        _trace.Sql(other, "BEGIN", "BEGIN");
        _trace.Sql(one, Read, "SELECT 1", ("n", "3"));
        _trace.Sql(other, read, "SELECT 1", ("n", "3"));
        _trace.Sql(one, $"UPDATE {table} SET n = 2 WHERE id = 7", "UPDATE 1");
        _trace.Sql(other, $"UPDATE {table} SET n = 2 WHERE id = 7", tag);
        _trace.Sql(other, end, end);
        Assert.Equal(isRace, Claims(Race));
    }

    [Fact]
    public void A_read_that_has_waited_for_the_other_write_is_no_race()
    {
        (int one, int other) = (_trace.Session("api"), _trace.Session("api"));
        _trace.Sql(one, Read, "SELECT 1", ("n", "3"));
        _trace.Sql(other, Read);
        _trace.Sql(one, "UPDATE stock SET m = 2 WHERE id = 7", "UPDATE 1");
        _trace.Complete(other, "SELECT 1", ("n", "3"));
        _trace.Sql(other, "UPDATE stock SET m = 2 WHERE id = 7", "UPDATE 1");
        Assert.False(Claims(Race));
    }

    [Theory]
    [InlineData("POST /send/ada", "GET /time", true)]
    [InlineData("GET /time", "GET /time", false)]
    [InlineData("POST /send/ada", "POST /send/bob", false)]
    public void A_step_is_missing_if_all_other_requests_have_it_and_nothing_like_it_was_sent(string usual, string taken, bool isMissing)
    {
        (int front, int back) = (_trace.Connect("me", "shop"), _trace.Connect("shop", "mail"));
        foreach (string step in (string[])[usual, "POST /send/ada"])
        {
            _trace.Request(front, "POST /order/1");
            _trace.Call(back, step);
            _trace.Answer(front);
        }

        _trace.Request(front, "POST /order/7");
        _trace.Call(back, taken);
        _trace.Add("shop", TraceKind.Crash, 1);
        Assert.Equal(isMissing, Claims("has reached mail"));
    }

    [Theory]
    [InlineData("DELETE FROM stock WHERE id = 7", true)]
    [InlineData("DELETE FROM visits WHERE id = 7", false)]
    public void A_commit_is_sent_again_only_for_the_same_writes(string write, bool isRepeated)
    {
        (int first, int second) = (_trace.Session("api"), _trace.Session("api"));
        _trace.Sql(first, "BEGIN", "BEGIN");
        _trace.Sql(first, "DELETE FROM stock WHERE id = 7", "DELETE 1");
        _trace.Sql(first, "COMMIT");
        _trace.Reset(first);
        _trace.Sql(second, "BEGIN", "BEGIN");
        _trace.Sql(second, write, "DELETE 1");
        _trace.Sql(second, "COMMIT", "COMMIT");
        Assert.Equal(isRepeated, Claims("sent again"));
    }

    [Theory]
    [InlineData((int)NetworkFault.Reset, "network.reset", true)]
    [InlineData((int)NetworkFault.Stall, "network.stall", false)]
    [InlineData((int)NetworkFault.PartitionTwoWay, "network.partition.two-way to me", false)]
    public void A_delay_does_not_explain_an_answer_that_was_never_sent(int fault, string text, bool explains)
    {
        int connection = _trace.Connect("me", "web");
        _trace.Request(connection, "GET /item/7");
        _trace.Add("web", TraceKind.Fault, fault, connection, text);
        Assert.Equal(explains, Claims("the answer"));
    }

    private bool Claims(string text) =>
        _trace.Fail("item 7 is wrong").Story.Lines.Any(line => line.Text.Contains(text, StringComparison.Ordinal));
}
