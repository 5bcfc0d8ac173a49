using SimGraph.Rules.Judging;
using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

public sealed class BlamedColumnsTests
{
    [Theory]
    [InlineData("t#1:n=50>49", "t#1:n=50>48", "t#1:n=50>49", "t.n", "SET n = n + @change")]
    [InlineData("t#1:v=1>2,n=50>40", "t#1:v=1>3,n=50>30", "t#1:v=1>2,n=50>40", "t.n", "t.n is a counter")]
    [InlineData("t#1:tags=a>ab", "t#1:tags=a>abb", "t#1:tags=a>ab", "t.tags", "Use a concurrency token")]
    [InlineData("t#1:n=10>40,used=0>1", "t#1:n=10>40,used=0>1", "t#1:n=10>70,used=0>1", "t.used", "WHERE used = @old")]
    [InlineData("t#1:n=100>30", "t#1:n=100>30", "t#1:n=100>-40", "t.n", "Check the limit")]
    public void The_values_in_sequence_decide_the_advice(string once, string twice, string both, string column, string advice)
    {
        var request = new JudgedRequest($"200 {once}")
        {
            Twice = $"{(once == twice ? 409 : 200)} {twice}",
            Calls = [Call("SELECT * FROM t"), Call("UPDATE t")],
        };

        AssertBlames(column, advice, request.Judge.Judge(Overlap($"200/200 {both}"))!);
    }

    [Theory]
    [InlineData("room = ? AND day = ?", "t (room, day)", "unique index on t (room, day), and")]
    [InlineData("room = ? AND day IS NULL", "t (room)", "filtered by the lookup's condition on day")]
    [InlineData("room = ? OR day = ?", "t (room, day)", "for each alternative")]
    [InlineData("room = ? AND day > ?", "t (room)", "serializable")]
    [InlineData("room = ? AND (date_trunc(?, day) = ? OR date_trunc(?, day) = ?)", "t (room, day)", "several values of day, which no")]
    [InlineData("(room = ? AND day = ?) OR (day = ? AND room = ?)", "t (room, day)", "several values of room, which no")]
    [InlineData("room = ?", "t (room)", "If the request compares the loaded rows further")]
    [InlineData("day > ?", "t (day)", "serializable")]
    public void The_lookup_of_a_duplicate_row_decides_its_index(string condition, string key, string advice)
    {
        const string Row = "+t:room=7,day=3,guest=ann";
        var request = new JudgedRequest($"201 {Row}")
        {
            Twice = $"409 {Row}",
            Calls = [Call($"SELECT guest FROM t WHERE {condition}"), Call("INSERT INTO t")],
        };

        AssertBlames(key, advice, request.Judge.Judge(Overlap($"201/201 {Row} {Row}"))!);
        Assert.Empty(request.Judge.Judge(StateExamples.AtBoundary($"201/201 {Row} {Row}"))!.Columns);
    }

    [Theory]
    [InlineData("SELECT * FROM t", "+t:room=7,day=3")]
    [InlineData("SELECT * FROM t WHERE room = ?", "+t:room=7,day=3 +t:room=7,day=4")]
    public void A_lookup_in_memory_gets_no_index_because_its_columns_are_unknown(string query, string rows)
    {
        var request = new JudgedRequest($"201 {rows}") { Twice = $"409 {rows}", Calls = [Call(query), Call("INSERT INTO t")] };

        RequestVerdict verdict = request.Judge.Judge(Overlap($"201/201 {rows} {rows}"))!;

        AssertBlames("t (room, day)", "serializable", verdict);
        Assert.DoesNotContain("index on t", verdict.Repair, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SELECT * FROM t WHERE room = ? LIMIT ?")]
    [InlineData("SELECT EXISTS (SELECT ? FROM t WHERE room = ?)")]
    [InlineData("SELECT count(*) FROM t WHERE room = ?")]
    public void A_lookup_that_loads_no_list_needs_only_the_index(string query)
    {
        var request = new JudgedRequest("201 +t:room=7") { Twice = "409 +t:room=7", Calls = [Call(query), Call("INSERT INTO t")] };

        Assert.Equal(
            "Add a unique index on t (room), and handle its violation.",
            request.Judge.Judge(Overlap("201/201 +t:room=7 +t:room=7"))!.Repair);
    }

    [Fact]
    public void The_advice_for_an_overlap_names_no_attempt()
    {
        var request = new JudgedRequest("201 +t:room=7") { Twice = "409 +t:room=7" };

        Assert.DoesNotContain("attempt", request.Judge.Judge(Overlap("201/201 +t:room=7 +t:room=7"))!.Repair, StringComparison.Ordinal);
    }

    [Fact]
    public void One_overlap_with_a_lost_update_and_a_duplicate_row_has_both_repairs()
    {
        var request = new JudgedRequest("200 +tags:name=a t#1:n=50>49")
        {
            Twice = "200 +tags:name=a t#1:n=50>48",
            Calls = [Call("SELECT * FROM tags WHERE name = ?"), Call("INSERT INTO tags")],
        };

        RequestVerdict verdict = request.Judge.Judge(Overlap("200/200 +tags:name=a +tags:name=a t#1:n=50>49"))!;

        Assert.Equal(["t.n", "tags (name)"], verdict.Columns);
        Assert.Matches(@"t\.n is a counter.*unique index on tags \(name\)", verdict.Repair);
    }

    [Fact]
    public void Two_routes_whose_changes_cancel_out_have_a_counter()
    {
        const string Down = "t#1:n=50>45", Up = "t#1:n=50>55";
        var request = new JudgedRequest($"200 {Down}")
        {
            Orders = [Trial($"200 {Down}", "200", Reference.Sequence, 0), Trial($"200 {Up}", "200", Reference.PartnerFirst, 0)],
        };

        AssertBlames("t.n", "is a counter", request.Judge.Judge(Trial($"200/200 {Down}", null, new OverlapTrial(), 0))!);
    }

    private static void AssertBlames(string column, string advice, RequestVerdict verdict)
    {
        Assert.Equal([column], verdict.Columns);
        Assert.Contains(advice, verdict.Repair, StringComparison.Ordinal);
    }
}
