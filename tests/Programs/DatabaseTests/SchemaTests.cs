using Npgsql;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Requests that change the schema, or write to unusual tables.</summary>
public sealed class SchemaTests
{
    private const string Tables = """
        CREATE TABLE widened (id int PRIMARY KEY); INSERT INTO widened VALUES (1);
        CREATE TABLE dropped (id int);
        """;

    private const string Migration = """
        CREATE TABLE created (id int PRIMARY KEY REFERENCES widened); ALTER TABLE widened ADD size int DEFAULT 5; DROP TABLE dropped;
        """;

    private const string Change = "INSERT INTO created VALUES (1) ON CONFLICT DO NOTHING; UPDATE widened SET size = size + 1;";

    [Fact]
    public Task PostgreSql() => SqlRoute.PostAsync(
        SqlRoute.Postgres,
        $"""
        {RowTests.FurtherTables} {Tables} CREATE SCHEMA other; CREATE TABLE other.truncated AS SELECT 7 AS id;
        CREATE TABLE parted (id int) PARTITION BY HASH (id); CREATE TABLE part PARTITION OF parted FOR VALUES WITH (MODULUS 1, REMAINDER 0)
        """,
        $"{Change} TRUNCATE other.truncated; INSERT INTO parted VALUES (3)",
        Migration);

    [Fact]
    public Task Sqlite() => SqlRoute.PostAsync(
        SqlRoute.SqliteFile,
        $"{Tables} CREATE VIRTUAL TABLE search USING fts5(body); CREATE TABLE search_terms AS SELECT 'a' || char(0) || 'b' AS term",
        $"""
        {Change} INSERT INTO search VALUES ('a'); DELETE FROM search_terms; ATTACH ':memory:' AS scratch;
        ATTACH '/tmp/other.db' AS other; CREATE TABLE IF NOT EXISTS other.archive (id int); INSERT INTO archive VALUES (4)
        """,
        Migration);

    [Fact]
    public Task NewDatabase() => SqlRoute.PostAsync(static async () =>
    {
        const string Late = $"{SqlRoute.Postgres};Database=late";
        const string Insert = "CREATE TABLE IF NOT EXISTS created (id int); INSERT INTO created VALUES (1)";
        try
        {
            await SqlRoute.ExecuteAsync(Late, Insert);
        }
        catch (PostgresException failure) when (failure.SqlState == PostgresErrorCodes.InvalidCatalogName)
        {
            await SqlRoute.ExecuteAsync(SqlRoute.Postgres, "CREATE DATABASE late");
            await SqlRoute.ExecuteAsync(Late, Insert);
        }
    });

    /// <summary>The index waits for older snapshots, and the trigger would also fire when rows are restored.</summary>
    [Fact]
    public async Task Maintenance()
    {
        await SqlRoute.ExecuteAsync(SqlRoute.Postgres, RowTests.FurtherTables + """
            CREATE TABLE stock AS SELECT 1 AS id; CREATE TABLE moves (id int) PARTITION BY LIST (id);
            CREATE TABLE accepted PARTITION OF moves DEFAULT; CREATE TABLE wide AS SELECT generate_series(1, 8000) AS id;
            CREATE MATERIALIZED VIEW idle AS TABLE stock; CREATE MATERIALIZED VIEW fresh AS TABLE stock; CREATE UNIQUE INDEX ON fresh (id);
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO moves VALUES (2); RETURN NULL; END';
            CREATE TRIGGER note AFTER INSERT OR DELETE ON stock EXECUTE FUNCTION note(); ALTER TABLE stock ENABLE ALWAYS TRIGGER note
            """);
        await SqlRoute.PostAsync(static async () =>
        {
            await SqlRoute.ExecuteAsync(SqlRoute.Postgres, "CREATE INDEX CONCURRENTLY IF NOT EXISTS by_id ON stock (id)");
            await SqlRoute.ExecuteAsync(SqlRoute.Postgres, "DELETE FROM stock; REFRESH MATERIALIZED VIEW CONCURRENTLY fresh");
        });
    }

    [Fact]
    public Task Template() =>
        SqlRoute.PostAsync($"{SqlRoute.Postgres};Database=template1", "CREATE TABLE visits (id int)", "INSERT INTO visits VALUES (1)");
}
