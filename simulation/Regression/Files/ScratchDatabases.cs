using System.Data.Common;
using System.Text;

namespace SimGraph.Regression.Files;

/// <summary>Gives each database of an application an empty substitute with a random name, and deletes only those at the end.</summary>
/// <param name="options">They say where a database of a server gets its substitute.</param>
/// <param name="refuse">Creates the exception that ends the test.</param>
internal sealed class ScratchDatabases(ApplicationOptions options, Func<string, Exception> refuse) : IDisposable
{
    private static readonly string[] FileKeys = ["Data Source", "DataSource", "Filename"], NameKeys = ["Database", "Initial Catalog", "DB"];

    private readonly string _prefix = $"simgraph_{Guid.NewGuid():N}";
    private readonly Dictionary<string, string> _names = [];
    private readonly Dictionary<string, Type> _created = [];
    private readonly Dictionary<string, bool> _isOther = [];
    private DirectoryInfo? _folder;

    /// <summary>Whether a connection string leads to a substitute, or to a database in memory.</summary>
    public bool Contains(string? connectionString) => Parse(connectionString) is var parts
        && (NameIn(parts).Contains(_prefix, StringComparison.Ordinal) || NameIn(parts) == ":memory:"
            || "Memory".Equals(ValueOf(parts, "Mode"), StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the connection string of the substitute; null if the text is no connection string of a SQL database.</summary>
    public string? SubstituteFor(string? text)
    {
        DbConnectionStringBuilder parts = Parse(text);
        bool isOnServer = ValueOf(parts, [.. NameKeys, "Host", "Server"]) is not null;
        if (Contains(text) || (!isOnServer && ValueOf(parts, FileKeys) is null))
        {
            return Contains(text) ? text : null;
        }

        lock (_names)
        {
            _names.TryAdd(NameIn(parts), $"{_prefix}_{_names.Count}");
            string name = _names[NameIn(parts)];
            return isOnServer && !options.UseSqlite ? OnServer(name) : InFolder(name, isOnServer ? [] : parts);
        }
    }

    /// <summary>Creates the substitute to which a connection leads, unless it exists. SQLite creates its files itself.</summary>
    public void Create(DbConnection connection)
    {
        lock (_names)
        {
            (string name, Type client) = (connection.Database, connection.GetType());
            if (!_names.ContainsValue(name) || _created.ContainsKey(name))
            {
                return;
            }

            // A migration library of the application may have created it.
            string find = IsPostgres(client) ? "SELECT 1 FROM pg_database WHERE datname =" : "SHOW DATABASES LIKE";
            _ = Execute(client, $"{find} '{name}'") ?? Execute(client, $"CREATE DATABASE {name}");
            _created[name] = client;
        }
    }

    /// <summary>Whether the MySQL server of a connection has a database of this name that is no substitute.</summary>
    public bool IsOther(DbConnection connection, string name)
    {
        lock (_names)
        {
            string hex = Convert.ToHexString(Encoding.UTF8.GetBytes(name));
            return _isOther.TryGetValue(name, out bool known) ? known : _isOther[name] = !_names.ContainsValue(name)
                && Execute(connection.GetType(), $"SELECT 1 FROM schemata WHERE HEX(schema_name) = '{hex}'") is not null;
        }
    }

    public void Dispose()
    {
        lock (_names)
        {
            _folder?.Delete(recursive: true);
            foreach ((string name, Type client) in _created)
            {
                using var pooled = (DbConnection)Activator.CreateInstance(client, OnServer(name))!;
                client.GetMethod("ClearPool")?.Invoke(null, [pooled]);
                Execute(client, $"DROP DATABASE IF EXISTS {name}{(IsPostgres(client) ? " WITH (FORCE)" : null)}");
            }
        }
    }

    private static bool IsPostgres(Type client) => client.Namespace == "Npgsql";

    private static string NameIn(DbConnectionStringBuilder parts) =>
        ValueOf(parts, NameKeys) ?? Path.GetFileName($"{ValueOf(parts, FileKeys)}");

    private static string? ValueOf(DbConnectionStringBuilder parts, params string[] keys) =>
        keys.Where(parts.ContainsKey).Select(key => (string)parts[key]).FirstOrDefault();

    private static DbConnectionStringBuilder Parse(string? text)
    {
        try
        {
            return text?.Contains('=', StringComparison.Ordinal) is true ? new() { ConnectionString = text } : [];
        }
        catch (ArgumentException)
        {
            return [];
        }
    }

    private static string With(DbConnectionStringBuilder parts, string[] synonyms, string value)
    {
        Array.ForEach(synonyms, key => parts.Remove(key));
        parts[synonyms[0]] = value;
        return parts.ConnectionString;
    }

    private string InFolder(string name, DbConnectionStringBuilder parts)
    {
        // Windows cannot delete a file that a pooled connection keeps open.
        parts["Pooling"] = false;
        _folder ??= Directory.CreateTempSubdirectory("simgraph-");
        return With(parts, FileKeys, Path.Join(_folder.FullName, $"{name}.db"));
    }

    private string OnServer(string name) => Parse(options.DatabaseServer) is { Count: > 0 } parts
        ? With(parts, NameKeys, name)
        : throw refuse("The application uses a database server, and a test never opens the configured database. Set "
            + $"{ApplicationOptions.ServerVariable} or ApplicationOptions.DatabaseServer to the connection string of a server on which "
            + "it may create a scratch database, such as \"Host=localhost;Username=postgres\".");

    private object? Execute(Type client, string sql)
    {
        try
        {
            using var connection = (DbConnection)Activator.CreateInstance(client)!;
            connection.ConnectionString = OnServer(IsPostgres(client) ? "postgres" : "information_schema");
            connection.Open();
            using DbCommand command = connection.CreateCommand();
            command.CommandText = sql;
            return command.ExecuteScalar();
        }
        catch (DbException failure)
        {
            throw refuse($"The server for scratch databases cannot execute \"{sql}\": {failure.Message}");
        }
    }
}
