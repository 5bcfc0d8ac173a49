using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Outcomes;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class UnsentWritesTests
{
    private static readonly ObservedCall Debit = Update("accounts", "-10", line: 1);
    private static readonly ObservedCall Credit = Update("accounts", "+10", line: 2);

    [Fact]
    public void A_skipped_round_of_a_loop_is_recognized_by_its_values()
    {
        ObservedCall next = Update("accounts", "-20", line: 1);

        Assert.Equal([Debit], UnsentWrites.Of([Debit, next], [next], ["accounts"]));
    }

    [Fact]
    public void A_write_with_generated_values_is_recognized_by_its_place() =>
        Assert.Equal([Debit], UnsentWrites.Of([Debit, Credit], [Update("accounts", "+17", line: 2)], ["accounts"]));

    [Fact]
    public void A_compensation_does_not_stand_for_an_unsent_write() =>
        Assert.Equal([Credit], UnsentWrites.Of([Debit, Credit], [Debit, Update("accounts", "refund", line: 9)], ["accounts"]));

    [Fact]
    public void A_write_to_a_complete_table_is_omitted() =>
        Assert.Equal([Credit], UnsentWrites.Of([Debit, Update("logs", "1", line: 5), Credit], [Debit], ["accounts"]));

    [Fact]
    public void A_write_through_a_view_is_kept() => Assert.Equal([Credit], UnsentWrites.Of([Debit, Credit], [Debit], ["balances"]));

    private static ObservedCall Update(string table, string value, int line) =>
        new($"UPDATE {table}", $"UPDATE {table} {value}")
        {
            Owner = CallOwners.Request, Writes = true, Stack = [new("Bank.Move", "Bank.cs", line)],
        };
}
