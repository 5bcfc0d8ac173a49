using System.Data.Common;
using System.Text;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>How clients reach a running server. Its usual port tells its kind, so that forks and other images count too.</summary>
/// <param name="service">A prepared service.</param>
/// <param name="host">The name of its machine.</param>
/// <param name="variables">The variables of its server, with the content of the <c>_FILE</c> forms.</param>
/// <param name="ports">The ports on which it serves other machines.</param>
internal sealed class ServerAccess(HostedService service, string host, IReadOnlyDictionary<string, string> variables, int[] ports)
{
    private const int PostgreSql = 5432, Redis = 6379, Nats = 4222, MySql = 3306, MongoDb = 27017, Amqp = 5672;

    private static readonly int[] UsualPorts = [PostgreSql, Redis, Nats, MySql, MongoDb, Amqp];

    private readonly int _kind = Preset.OfServer(service)?.Repository switch
    {
        "postgres" => PostgreSql,
        "redis" or "valkey" => Redis,
        "nats" => Nats,
        _ => UsualPorts.Intersect([.. ports, .. service.Program.Root?.Ports ?? []]).FirstOrDefault(),
    };

    /// <summary>In the form of the usual .NET client. For an unknown kind, it is <c>HOST:PORT</c>.</summary>
    public string ConnectionString => _kind switch
    {
        PostgreSql or MySql =>
            Pairs(("Host", host), ("Port", $"{Port}"), ("Username", User), ("Password", Password), ("Database", Database)),
        Redis => $"{host}:{Port}{(Password is null ? null : $",password={Password}")}",
        Nats => $"nats://{host}:{Port}",
        MongoDb => Address("mongodb"),
        Amqp => Address("amqp"),
        _ => ports is [] ? host : $"{host}:{Port}",
    };

    private int Port => ports is [] || ports.Contains(_kind) ? _kind : ports.Min();

    private string? User => _kind switch
    {
        PostgreSql => Variable("POSTGRES_USER") ?? "postgres",
        MySql => RootPassword is null ? Variable("MARIADB_USER", "MYSQL_USER") ?? "root" : "root",
        MongoDb => Variable("MONGO_INITDB_ROOT_USERNAME"),
        _ => Variable("RABBITMQ_DEFAULT_USER") ?? "guest",
    };

    private string? Password => _kind switch
    {
        PostgreSql => Variable("POSTGRES_PASSWORD"),
        Redis => RedisPassword,
        MySql => RootPassword ?? Variable("MARIADB_PASSWORD", "MYSQL_PASSWORD"),
        MongoDb => Variable("MONGO_INITDB_ROOT_PASSWORD"),
        _ => Variable("RABBITMQ_DEFAULT_PASS") ?? "guest",
    };

    // A shell is the usual way to take it from a variable.
    private string? RedisPassword =>
        ServerCommand.WordsOf(service.Program).SkipWhile(static word => word != "--requirepass").ElementAtOrDefault(1) is var word
        && word is ['$', .. var name] && ShellWords.ScriptOf([service.Program.Path, .. service.Program.Arguments]) is not null
            ? Variable(name.Trim('{', '}').Split(':', '?')[0]) : word;

    private string? RootPassword => Variable("MARIADB_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD");

    private string? Database => _kind == PostgreSql ? Variable("POSTGRES_DB") ?? User : Variable("MARIADB_DATABASE", "MYSQL_DATABASE");

    /// <summary>Returns the command with which the server's own client prints the result of a query, and fails after an error.</summary>
    /// <exception cref="NotSupportedException">The server has no such client.</exception>
    public string[] CommandOf(string query, string? database) => _kind switch
    {
        PostgreSql =>
        [
            "env", $"PGPASSWORD={Password}", "psql", "-XAtq", "-h", "127.0.0.1", "-p", $"{Port}", "-U", User!, "-d", database ?? Database!,
            "-c", query,
        ],
        Redis =>
        [
            .. EitherOf("redis-cli", "valkey-cli"), "-e", "--no-auth-warning", "-p", $"{Port}", "-n", database ?? "0",
            .. Password is null ? [] : (string[])["-a", Password],
            .. ShellWords.Split(query, new SourceLine(nameof(query), "/", Number: 0)),
        ],
        MySql =>
        [
            .. EitherOf("mariadb", "mysql"), "-NB", "-h", "127.0.0.1", "-P", $"{Port}", "-u", User!, $"--password={Password}",
            $"--database={database ?? Database}", "-e", query,
        ],
        _ => throw new NotSupportedException(
            $"only PostgreSQL, MySQL, MariaDB, Redis and Valkey take queries. For {host}, use a client"),
    };

    private static string[] EitherOf(string first, string second) =>
        ["/bin/sh", "-c", $"exec \"$(command -v {first} || echo {second})\" \"$@\"", first];

    private static string Pairs(params (string Key, string? Value)[] pairs)
    {
        var text = new StringBuilder();
        foreach ((string key, string? value) in pairs.Where(static pair => pair.Value is not null))
        {
            DbConnectionStringBuilder.AppendKeyValuePair(text, key, value);
        }

        return text.ToString();
    }

    private string Address(string scheme) =>
        $"{scheme}://{(User is null ? null : $"{Uri.EscapeDataString(User)}:{Uri.EscapeDataString(Password ?? "")}@")}{host}:{Port}";

    private string? Variable(params string[] names) =>
        names.Select(variables.GetValueOrDefault).FirstOrDefault(static one => one is [_, ..]);
}
