namespace SimGraph.Hosting.Guest.Suites.Observations;

/// <summary>Recognizes a test that needs SQL Server, for which neither a Compose file nor an image is a known remedy.</summary>
internal static class SqlServerUse
{
    public const string Reason = "it uses SQL Server or LocalDB, which SimGraph cannot run. Configure the tests for PostgreSQL, "
        + "MySQL or SQLite, or leave them out with --filter";

    // The images, and the failures of the client before it has a connection.
    private static readonly string[] Signs =
        ["/mssql/", "/azure-sql-edge", "LocalDB is not supported", "while establishing a connection to SQL Server"];

    public static bool IsClient(Type? opener) => opener?.Namespace?.Contains(".Data.SqlClient", StringComparison.Ordinal) == true;

    public static bool IsShownBy(string? text) => Array.Exists(Signs, sign => text?.Contains(sign, StringComparison.Ordinal) == true);
}
