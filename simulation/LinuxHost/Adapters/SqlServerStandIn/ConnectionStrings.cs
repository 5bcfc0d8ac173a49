using System.Data.Common;
using System.Globalization;

namespace SimGraph.SqlServerStandIn;

/// <summary>Gives each database of each SQL Server its own database in one PostgreSQL server.</summary>
internal static class ConnectionStrings
{
    /// <summary>The database of a connection string that is missing, or is a mere placeholder.</summary>
    public const string Unnamed = "simgraph_unnamed";

    // The simulator starts a server at the first connection of Npgsql. Port 5432 may belong to a server of the application.
    private const string Server = "localhost:14339";

    // PostgreSQL cuts a name after 63 bytes, and a character takes up to three.
    private const int NameBytesMax = 63;
    private const int KeptCharacters = 15;

    /// <summary>The result uses only keywords that SqlClient accepts too, because an application may read it and pass it on.</summary>
    public static string Translate(string? given)
    {
        DbConnectionStringBuilder parts = Parse(given);
        string? server = Find("Data Source", "Server", "Address", "Addr", "Network Address");
        string database = Find("Initial Catalog", "Database", "AttachDbFilename") ?? (server is null ? Unnamed : "master");
        string host = $"{server}".Replace("tcp:", null, StringComparison.Ordinal);
        host = host.EndsWith(",1433", StringComparison.Ordinal) ? host[..host.LastIndexOf(',')] : host;
        bool isLocal = host is "" or "." or "(local)" or "localhost" or "127.0.0.1" or Server;
        var translated = new DbConnectionStringBuilder
        {
            ["Server"] = Server,
            ["Database"] = Shorten(isLocal ? database : $"{database}@{host}"),
            ["User ID"] = "postgres",
            ["Command Timeout"] = Find("Command Timeout"),
            ["Enlist"] = Find("Enlist") is "false" or "no" ? "false" : null,
        };
        return translated.ConnectionString;

        string? Find(params string[] keys) =>
            keys.Where(parts.ContainsKey).Select(key => $"{parts[key]}".ToLowerInvariant()).FirstOrDefault();
    }

    private static DbConnectionStringBuilder Parse(string? given)
    {
        try
        {
            return new DbConnectionStringBuilder { ConnectionString = given };
        }
        catch (ArgumentException)
        {
            return [];
        }
    }

    private static string Shorten(string name)
    {
        ulong hash = name.Aggregate(0UL, static (sum, character) => unchecked((sum * 1_000_003) + character));
        return System.Text.Encoding.UTF8.GetByteCount(name) <= NameBytesMax ? name
            : string.Create(CultureInfo.InvariantCulture, $"{name[..KeptCharacters]}~{hash:x}");
    }
}
