using Microsoft.Data.Sqlite;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Lets the simulator copy and update rows, and move its mark.</summary>
public sealed class EditTests
{
    private const string Token = "0a000000-0000-0000-0000-000000000001";

    [Fact]
    public Task PostgreSql() => EditAsync(SqlRoute.Postgres, "int GENERATED ALWAYS AS IDENTITY", "uuid", "lower(name)");

    [Fact]
    public Task MariaDb() =>
        EditAsync("Server=db;User=root;Password=secret;Database=ledger;SslMode=None", "int AUTO_INCREMENT", "char(36)");

    [Fact]
    public Task SqliteFile() => EditAsync(SqlRoute.SqliteFile, "integer", "text");

    [Fact]
    public async Task SqliteMemory()
    {
        await using var keeper = new SqliteConnection("Data Source=edits;Mode=Memory;Cache=Shared");
        await keeper.OpenAsync();

        // The simulator learns of a connection by its first statement.
        await SqlRoute.RunAsync(keeper, "SELECT 1");
        await EditAsync(keeper.ConnectionString, "integer", "text");
    }

    private static Task EditAsync(string address, string serial, string guid, string indexed = "name") => SqlRoute.PostAsync(async () =>
    {
        var rows = new SimulatorRows();
        rows.Mark();
        await SqlRoute.ExecuteAsync(address, $"""
            CREATE TABLE items (id {serial} PRIMARY KEY, token {guid} UNIQUE, shop int, name varchar(8), code int UNIQUE, due date UNIQUE,
              stock int CHECK (stock >= 0));
            CREATE UNIQUE INDEX named ON items (shop, {indexed});
            CREATE TABLE parts (place int CHECK (place < 5), item int, PRIMARY KEY (place, item), FOREIGN KEY (item) REFERENCES items (id));
            CREATE TABLE details (item integer PRIMARY KEY, FOREIGN KEY (item) REFERENCES items (id));
            INSERT INTO items (token, shop, name, due, stock) VALUES ('{Token}', 7, 'it''s', '2030-01-01', 5);
            INSERT INTO parts VALUES (1, 1);
            INSERT INTO details VALUES (1)
            """);
        Assert.Equal(3, rows.Changes().Length);
        rows.MarkAgain();
        CheckRefusals(rows);
        CheckEdits(rows);
        CheckLargeMark(rows);
        Assert.Empty(rows.Gaps());
        Assert.Empty(rows.Lifetimes());
        rows.Close();
    });

    private static void CheckRefusals(SimulatorRows rows)
    {
        Assert.False(rows.CopyRow("missing", "1", 1));
        Assert.False(rows.CopyRow("items", "9", 1));
        Assert.False(rows.CopyRow("details", "1", 1));
        Assert.False(rows.CopyRow("parts", "1/1", 4));
        Assert.False(rows.SetValue("items", "1", "missing", "1"));
        Assert.False(rows.SetValue("items", "1", "stock", "-1"));
        Assert.False(rows.SetValue("parts", "1/1", "item", "9"));
        Assert.Empty(rows.Changes());
    }

    private static void CheckEdits(SimulatorRows rows)
    {
        Assert.True(rows.SetValue("items", "1", "stock", "1"));
        Assert.Equal(["Updated items 1: stock=1"], rows.Changes());
        Assert.True(rows.Restore());
        Assert.True(rows.CopyRow("items", "1", 1));
        Assert.True(rows.CopyRow("parts", "1/1", 1));
        Assert.Equal(
            [
                "Inserted items 2: id=2 token=0a000000-0000-0000-0000-000051000003 shop=7 name=it's-2 code= due=2030-01-03 stock=5",
                "Inserted parts 2/1: place=2 item=1",
            ],
            rows.Changes());
        Assert.True(rows.CopyRow("items", "1", 2000));
        Assert.Equal(2002, rows.Changes().Length);
        Assert.True(rows.Restore());
        Assert.Empty(rows.Changes());
    }

    private static void CheckLargeMark(SimulatorRows rows)
    {
        for (int round = 0; round < 2; round++)
        {
            Assert.True(rows.CopyRow("items", "1", 2000));
            rows.MarkAgain();
            Assert.True(rows.SetValue("items", "1", "stock", "0"));
            Assert.Equal(["Updated items 1: stock=0"], rows.Changes());
            Assert.True(rows.Restore());
            Assert.Empty(rows.Changes());
        }
    }
}
