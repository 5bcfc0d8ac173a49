using SimGraph.Rules.Effects;
using SimGraph.Rules.Rows;
using Xunit;

namespace SimGraph.Tests.Rules.Effects;

public sealed class EffectTextTests
{
    [Theory]
    [InlineData("orders", "stock", "100", "99", "100 → 99")]
    [InlineData("orders", "note", "open", "paid", "open → paid")]
    [InlineData("orders", "note", "pending", "Authorized", "pending → Authorized")]
    [InlineData("orders", "note", null, "late", "null → late")]
    [InlineData("orders", "note", "late", null, "late → null")]
    [InlineData("orders", "note", "late", "", "late → ''")]
    [InlineData("orders", "paid", "f", "t", "false → true")]
    [InlineData("orders", "note", "a longer text ends with one", "a longer text ends with two", "…ends with one → …ends with two")]
    [InlineData("users", "failed_logins", "0", "1", "0 → 1")]
    [InlineData("tokens", "status", "pending", "redeemed", "pending → redeemed")]
    [InlineData("users", "password", "old", "new", "set")]
    [InlineData("users", "password", "hunter2", null, "cleared")]
    [InlineData("users", "passcode", "0", "123456", "set")]
    [InlineData("users", "passcode", "123456", "0", "set")]
    [InlineData("tokens", "text", "hunter2", "-", "set")]
    [InlineData("jobs", "note", "the token is hunter2", "done", "set")]
    public void An_update_shows_its_old_and_new_value_unless_one_is_secret(
        string table, string column, string? old, string? now, string expected)
    {
        Effect effect = Update(table, [column], [old], [now]);

        Assert.Equal($"{table} 1 {column} {expected}", EffectText.Of(effect, Effect.None));
        Assert.Contains(expected, EffectText.RowOf(effect.Parts[0], effect, Effect.None).ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("name", "smtp_password", "wert", "set")]
    [InlineData("name", "Password of the mail server", "wert", "set")]
    [InlineData("name", "Stripe API key (live)", "wert", "set")]
    [InlineData("name", "Chocolate cookie", "shelf", "hunter1 → hunter2")]
    [InlineData("name", "greeting", "wert", "hunter1 → hunter2")]
    [InlineData("PasswordHash", "x", "SecurityStamp", "set")]
    [InlineData("PasswordHash", "secret", "Nickname", "hunter1 → hunter2")]
    public void An_unchanged_column_can_make_another_one_secret(string other, string value, string column, string expected) => Assert.Equal(
        $"t 1 {column} {expected}", EffectText.Of(Update("t", [other, column], [value, "hunter1"], [value, "hunter2"]), Effect.None));

    [Fact]
    public void A_short_secret_beside_a_password_is_hidden() =>
        Assert.Equal("t 1 pin set", EffectText.Of(Update("t", ["password", "pin"], ["x", "4711"], ["x", "9876"]), Effect.None));

    [Fact]
    public void The_name_of_an_enum_is_shown_but_not_compared()
    {
        RowChange row = Row("orders", ["status"], ["0"], ["2"]);
        Effect named = EffectOf(row with { Columns = [row.Columns[0] with { OldName = "Open", NewName = "Paid" }] });

        Assert.Equal("orders 1 status Open → Paid", EffectText.Of(named, Effect.None));
        Assert.True(named.Is(EffectOf(row)));
    }

    private static Effect Update(string table, string[] columns, string?[] old, string?[] now) => EffectOf(Row(table, columns, old, now));

    private static RowChange Row(string table, string[] columns, string?[] old, string?[] now)
    {
        var layout = new TableLayout(table, table, IsReferenced: false) { Columns = { new("id", IsKey: true) } };
        layout.Columns.AddRange(columns.Select(static name => new TableColumn(name)));
        return layout.Compare([["1", .. old]], [["1", .. now]]).Single();
    }

    private static Effect EffectOf(RowChange row) => new(row.Columns.Select(column =>
        new EffectPart(row.Table, column.Name, [new Cell(column.Name, column.Old, column.New) { Column = column }]) { Row = row }));
}
