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
        {Tables} CREATE SCHEMA other; CREATE TABLE other.truncated AS SELECT 7 AS id;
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

    [Fact]
    public Task Template() =>
        SqlRoute.PostAsync($"{SqlRoute.Postgres};Database=template1", "CREATE TABLE visits (id int)", "INSERT INTO visits VALUES (1)");
}
