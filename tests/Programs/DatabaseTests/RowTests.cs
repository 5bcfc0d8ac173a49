using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Changes rows that are hard to compare and to restore: with triggers, cascades, computed columns, and without a key.</summary>
public sealed class RowTests
{
    /// <summary>In a schema with many tables, only those are compared whose rows are recent or fewer.</summary>
    internal const string FurtherTables = """
        DO 'BEGIN FOR i IN 1..20 LOOP EXECUTE format(''CREATE TABLE further%s AS SELECT 1 AS id LIMIT %s'', i, i % 2); END LOOP; END';
        """;

    private const string Rows = """
        CREATE TABLE notes (body text);
        INSERT INTO notes VALUES ('same');
        INSERT INTO "Odd items" (name, stock) VALUES ('it''s; a, \b', 5), (NULL, 6), ('untouched', 7);
        WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 9000) INSERT INTO "Odd items" (stock) SELECT i FROM n;
        CREATE TABLE emptied (id int PRIMARY KEY);
        INSERT INTO emptied VALUES (8);
        CREATE TABLE moved (id integer PRIMARY KEY);
        INSERT INTO moved VALUES (1);
        INSERT INTO parts VALUES (2, 'x');
        """;

    private const string PostgresSchema = $"""
        CREATE TABLE "Odd items" (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name text, stock int, tags text[] DEFAULT ARRAY['a"'],
          twice int GENERATED ALWAYS AS (2 * stock) STORED);
        CREATE TABLE parts (item int REFERENCES "Odd items" ON DELETE CASCADE, name text, PRIMARY KEY (item, name));
        {Rows}
        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO notes VALUES (''same''); RETURN NULL; END';
        CREATE TRIGGER noted AFTER DELETE ON "Odd items" FOR EACH ROW EXECUTE FUNCTION note();
        CREATE UNLOGGED TABLE large WITH (fillfactor = 10) AS SELECT repeat('x', 500) FROM generate_series(0, 2100);
        """;

    private const string SqliteSchema = $"""
        CREATE TABLE "Odd items" (id integer PRIMARY KEY, name text, stock int, tags blob DEFAULT x'00ff', twice int AS (2 * stock));
        CREATE TABLE parts (item int REFERENCES "Odd items" ON DELETE CASCADE, name text, PRIMARY KEY (item, name)) WITHOUT ROWID;
        {Rows}
        CREATE TRIGGER noted AFTER DELETE ON "Odd items" BEGIN INSERT INTO notes VALUES ('same'); END;
        CREATE TABLE large AS WITH n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 20000) SELECT i FROM n;
        """;

    private const string Change = """
        UPDATE "Odd items" SET stock = stock - 1 WHERE id = 1; DELETE FROM "Odd items" WHERE id = 2; INSERT INTO parts VALUES (3, 'y')
          ON CONFLICT DO NOTHING; DELETE FROM emptied; UPDATE moved SET id = 900
        """;

    [Fact]
    public Task PostgreSql() => SqlRoute.PostAsync(SqlRoute.Postgres, FurtherTables + PostgresSchema, Change);

    [Fact]
    public Task MariaDb() => SqlRoute.PostAsync(
        "Server=db;User=root;Password=secret;Database=ledger;SslMode=None",
        """
        CREATE TABLE `Odd items` (id int PRIMARY KEY, name text, stock int);
        CREATE TABLE parts (item int, name char(1), PRIMARY KEY (item, name),
          FOREIGN KEY (item) REFERENCES `Odd items` (id) ON DELETE CASCADE);
        INSERT INTO `Odd items` VALUES (1, 'it''s', 5), (2, NULL, 6), (3, 'untouched', 7);
        INSERT INTO parts VALUES (2, 'x')
        """,
        """
        UPDATE `Odd items` SET stock = stock - 1 WHERE id = 1; DELETE FROM `Odd items` WHERE id = 2; INSERT IGNORE parts VALUES (3, 'y')
        """);

    [Fact]
    public Task SqliteFile() => SqlRoute.PostAsync(SqlRoute.SqliteFile, SqliteSchema, Change);

    [Fact]
    public Task SqliteMemory() => SqlRoute.PostAsync("Data Source=rows;Mode=Memory;Cache=Shared", SqliteSchema, Change);
}
