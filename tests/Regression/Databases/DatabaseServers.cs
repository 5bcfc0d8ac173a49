using System.Collections.Concurrent;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using Npgsql;
using SimGraph.Tests.Regression.Databases;
using Xunit;

[assembly: AssemblyFixture(typeof(DatabaseServers))]

namespace SimGraph.Tests.Regression.Databases;

/// <summary>Gives each test an empty database. A server starts when the first test needs it, and its superuser needs a password.</summary>
public sealed class DatabaseServers : IDisposable
{
    public const string Password = "not-for-messages";

    private const string StartPostgres = $"""
        echo {Password} > password
        "$(dirname "$1")/initdb" -D data --no-sync --no-locale --encoding=UTF8 --auth=password --username=test --pwfile=password
        "$1" -D data -F -h 127.0.0.1 -p "$2" -k '' -N 300 -c autovacuum=off &
        """;

    // mariadb-install-db would also need the client's tools.
    private const string StartMariaDb = $"""
        mkdir data
        options="--no-defaults --datadir=$PWD/data --tmpdir=$PWD --skip-name-resolve --character-set-server=utf8mb4 --debug-no-sync
            --innodb-use-native-aio=0 --innodb-log-file-size=8M --innodb-buffer-pool-size=32M --innodb-flush-log-at-trx-commit=0"
        tables=$(ls "$(dirname "$1")"/../share/m*/*_system_tables.sql | head -1)
        printf 'create database if not exists mysql;\nuse mysql;\n' | cat - "$tables" | "$1" $options --bootstrap
        echo "grant all on *.* to test identified by '{Password}' with grant option;" > user.sql
        "$1" $options --bind-address=127.0.0.1 --port="$2" --socket="$PWD/socket" --init-file="$PWD/user.sql" --max-connections=300 &
        """;

    private readonly Lazy<ServerProcess> _postgres = new(static () => new(StartPostgres, "postgres", "QUIT", "ready to accept"));
    private readonly Lazy<ServerProcess> _mariaDb = new(static () => new(StartMariaDb, "mariadbd", "KILL", "ready for connections"));
    private readonly DirectoryInfo _files = Directory.CreateTempSubdirectory("simgraph-db-");
    private readonly ConcurrentBag<SqliteConnection> _inMemory = [];
    private int _count;

    public Action<DbContextOptionsBuilder> NewDatabase(Provider provider)
    {
        string name = $"test{Interlocked.Increment(ref _count)}";
        return provider switch
        {
            Provider.SqliteInMemory => NewInMemory(),
            Provider.SqliteFile => options => options.UseSqlite($"Data Source={Path.Join(_files.FullName, name)}.db"),
            Provider.PostgreSql => NewOnPostgres(name),
            _ => NewOnMariaDb(name),
        };
    }

    public void Dispose()
    {
        IDisposable[] owned =
            [.. _inMemory, .. from server in new[] { _postgres, _mariaDb } where server.IsValueCreated select server.Value];
        Array.ForEach(owned, static one => one.Dispose());
        SqliteConnection.ClearAllPools();
        _files.Delete(recursive: true);
    }

    private Action<DbContextOptionsBuilder> NewInMemory()
    {
        var connection = new SqliteConnection("Data Source=:memory:");
        _inMemory.Add(connection);
        connection.Open();
        return options => options.UseSqlite(connection);
    }

    private Action<DbContextOptionsBuilder> NewOnPostgres(string name)
    {
        string server = $"Host=127.0.0.1;Port={_postgres.Value.Port};Username=test;Password={Password};"
            + "Timeout=600;Command Timeout=600;GSS Encryption Mode=Disable";
        using var connection = new NpgsqlConnection($"{server};Database=postgres");
        connection.Open();
        using var command = new NpgsqlCommand($"create database {name}", connection);
        command.ExecuteNonQuery();
        return options => options.UseNpgsql($"{server};Database={name}");
    }

    private Action<DbContextOptionsBuilder> NewOnMariaDb(string name)
    {
        string server = $"Server=127.0.0.1;Port={_mariaDb.Value.Port};User ID=test;Password={Password};"
            + "Connection Timeout=600;Default Command Timeout=600;SSL Mode=None";
        using var connection = new MySqlConnection(server);
        connection.Open();
        using var command = new MySqlCommand($"create database {name}", connection);
        command.ExecuteNonQuery();
        var version = ServerVersion.Parse(connection.ServerVersion);
        return options => options.UseMySql($"{server};Database={name}", version);
    }
}
