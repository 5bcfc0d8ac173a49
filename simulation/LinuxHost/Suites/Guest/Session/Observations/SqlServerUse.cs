using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Recognizes a test that needs SQL Server, for which neither a Compose file nor an image is a known remedy.</summary>
internal static class SqlServerUse
{
    public const string Reason = "it uses SQL Server or LocalDB outside EF Core, where PostgreSQL cannot stand in for it. "
        + "Configure it for PostgreSQL, MySQL or SQLite, or leave the tests out with --filter";

    public static bool IsClient(Type? type) => type?.Namespace?.Contains(".Data.SqlClient", StringComparison.Ordinal) == true;

    public static bool IsImage(string image) => image.Split('/', ':', '@').Any(static part => part is "mssql" or "azure-sql-edge");

    /// <summary>Whether an exception that is being thrown says that the client gets no connection.</summary>
    public static bool IsShownBy(Exception thrown) => thrown switch
    {
        PlatformNotSupportedException => thrown.Message.StartsWith("LocalDB is not supported", StringComparison.Ordinal),

        // The base class of DbException, of which each process loads its own copy.
        ExternalException => Caller.Unsimulated(() => IsClient(thrown.GetType()))
            && thrown.Message.Contains("while establishing a connection", StringComparison.Ordinal),
        _ => false,
    };
}
