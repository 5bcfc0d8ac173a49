using SimGraph.Rules.Calls;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Substitution;
using SimGraph.Rules.Trials;
using SimGraph.Tests.Rules.Judging;
using Xunit;

namespace SimGraph.Tests.Rules.Substitution;

public sealed class SqlServerDifferencesTests
{
    private static SubstitutionReport Plain => new("Shop.dll", []);

    [Fact]
    public void A_query_between_a_write_and_its_commit_makes_no_difference() =>
        Expect(difference: null, [Own("UPDATE stock", 10), Own("COMMIT", 20) with { ReleaseStep = 30 }, Other("SELECT FROM stock", 25)]);

    [Theory]
    [InlineData("READ COMMITTED", null)]
    [InlineData("REPEATABLE READ", "isolation level REPEATABLE READ")]
    public void Overtaking_a_held_write_differs_only_at_a_stricter_level(string level, string? difference) => Expect(difference,
    [
        Own($"BEGIN TRANSACTION ISOLATION LEVEL {level}", 5), Own("UPDATE stock", 10) with { ReleaseStep = 30 },
        Other("SELECT FROM stock", 20), Own("COMMIT", 40),
    ]);

    [Theory]
    [InlineData("Cart.cs", 12, true, "looks for a SqlException")]
    [InlineData(null, 40, true, "looks for a SqlException")]
    [InlineData("Cart.cs", 40, true, null)]
    [InlineData("Cart.cs", 12, false, null)]
    public void A_handler_counts_if_a_failed_call_can_reach_it(string? file, int line, bool fails, string? difference) => Expect(
        difference, [Own("INSERT INTO carts", 10) with { IsError = fails, Stack = [new("Cart.Add", "Cart.cs", line)] }], Plain,
        new SqlExceptionUse("Cart.cs:15") { File = file, Lines = (10, 14) });

    [Theory]
    [InlineData("carts", "lacks the trigger Audit")]
    [InlineData("prices", null)]
    public void An_omitted_guard_counts_for_its_tables(string table, string? difference) =>
        Expect(difference, [Own("INSERT INTO carts", 10)], Plain with { Omitted = [new("the trigger Audit", [table])] });

    [Theory]
    [InlineData(9, "syntax error")]
    [InlineData(1, null)]
    public void Refused_code_counts_once_the_request_has_begun(int step, string? difference) =>
        Expect(difference, [], Plain with { Refused = [new("syntax error", step)] });

    [Theory]
    [InlineData("Cannot insert duplicate key row in object 'dbo.Users'", true)]
    [InlineData("UNIQUE", true)]
    [InlineData("SqlException", true)]
    [InlineData("duplicate key", false)]
    [InlineData("IX_Users_Email", false)]
    [InlineData("'", false)]
    public void A_searched_text_differs_if_PostgreSQL_lacks_it(string text, bool differs) =>
        Assert.Equal(differs, SqlErrorTexts.IsOnlyOfSqlServer(text));

    [Fact]
    public void A_failed_test_is_explained_only_by_what_its_run_has_met()
    {
        SubstitutionReport guarded = Plain with { Omitted = [new("the trigger Audit", ["carts"])], WrittenTables = ["prices"] };

        Assert.Null(Explain(guarded));
        Assert.Contains("Audit", Explain(guarded with { WrittenTables = ["carts"] }), StringComparison.Ordinal);
        Assert.Contains("on stock", Explain(guarded with { ContendedTable = "stock" }), StringComparison.Ordinal);
        Assert.Contains("Cart.cs:15", Explain(guarded with { HasFailedCall = true }), StringComparison.Ordinal);

        static string? Explain(SubstitutionReport report) => new SqlServerDifferences(report, [new("Cart.cs:15")]).ExplainFailedTest();
    }

    private static ObservedCall Own(string sql, int step) => JudgedRequest.Call(sql) with { Step = step, IsInTransaction = true };

    private static ObservedCall Other(string sql, int step) => JudgedRequest.Call(sql, owner: CallOwners.Other) with { Step = step };

    private static void Expect(
        string? difference, ObservedCall[] calls, SubstitutionReport? report = null, params SqlExceptionUse[] handlers)
    {
        var trial = new TrialResult(new(new OverlapTrial()), new RequestOutcome(200) { Calls = calls, Step = 2 });

        RequestVerdict verdict = new SqlServerDifferences(report ?? Plain, handlers).Review(new(new LostUpdate(), IsError: true), trial);

        Assert.Equal(difference is null, verdict.IsError);
        Assert.Contains(difference ?? string.Empty, verdict.Explanation, StringComparison.Ordinal);
    }
}
