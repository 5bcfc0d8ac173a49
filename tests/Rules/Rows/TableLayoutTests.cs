using SimGraph.Rules.Rows;
using Xunit;

namespace SimGraph.Tests.Rules.Rows;

public sealed class TableLayoutTests
{
    [Theory]
    [InlineData(true, "Updated")]
    [InlineData(false, "Deleted Inserted")]
    public void A_row_without_a_key_is_recognized_if_it_is_the_only_one(bool hadOneRow, string kinds)
    {
        var layout = new TableLayout("counter", "counter", IsReferenced: false) { Columns = { new("value", IsKey: false) } };

        Assert.Equal(kinds, string.Join(' ', layout.Compare([["1"]], [["2"]], hadOneRow).Select(static row => row.Kind)));
    }

    [Fact]
    public void Rows_are_paired_by_their_key()
    {
        List<RowChange> changes = Table("name").Compare([["1", "a"], ["2", null], ["3", "c"]], [["4", "d"], ["2", "NULL"], ["1", "a"]]);

        Assert.Equal(["Updated 2", "Deleted 3", "Inserted 4"], changes.Select(static row => $"{row.Kind} {row.Key}"));
        Assert.Equal([new ColumnChange("name", null, "NULL")], changes[0].Columns);
    }

    [Fact]
    public void Rows_without_a_key_are_counted() => Assert.Equal(
        RowChangeKind.Inserted, Assert.Single(Table("name", hasKey: false).Compare([["1", "a"]], [["1", "a"], ["1", "a"]])).Kind);

    [Fact]
    public void Values_are_whole_whatever_their_column_is_called()
    {
        string old = new('x', 5000);

        RowChange change = Assert.Single(Table("password").Compare([["1", old]], [["1", old + "y"]]));

        Assert.Equal([new ColumnChange("password", old, old + "y")], change.Columns);
    }

    [Fact]
    public void A_deleted_row_has_its_old_values() => Assert.Equal(
        [new("id", "1", null), new("name", "a", null)], Assert.Single(Table("name").Compare([["1", "a"]], [])).Columns);

    [Fact]
    public void Rows_whose_key_is_null_are_told_apart_by_their_values() =>
        Assert.Equal(2, Table("name").Compare([[null, "a"], [null, "b"]], [[null, "a"], [null, "c"]]).Count);

    [Theory]
    [InlineData(5, 0, "or 4 MiB")]
    [InlineData(3, 21, "more than 64 MiB")]
    public void Values_beyond_the_budget_are_a_gap(int mebibytes, int kept, string reason)
    {
        var gaps = new RowGaps();
        var budget = new RowBudget(gaps);
        List<RowChange> changes = Table("name").Compare([], [["1", new string('x', mebibytes << 20)]]);

        Assert.Equal(kept, Enumerable.Range(0, 30).Count(_ => budget.TryKeep(changes)));
        Assert.Contains(reason, Assert.Single(gaps.All).Reason, StringComparison.Ordinal);
    }

    private static TableLayout Table(string column, bool hasKey = true) =>
        new("users", "users", IsReferenced: false) { Columns = { new("id", hasKey), new(column) } };
}
