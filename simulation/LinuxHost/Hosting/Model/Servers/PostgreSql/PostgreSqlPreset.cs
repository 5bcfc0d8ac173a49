using System.Buffers.Binary;
using System.Text;
using SimGraph.Runtime.Network;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>The image <c>postgres</c>. <see cref="PostgreSqlData"/> creates its data folder.</summary>
internal sealed class PostgreSqlPreset : Preset
{
    public const string ScriptFolder = "/docker-entrypoint-initdb.d";

    /// <summary>The file in the data folder that makes a server a standby until it is promoted.</summary>
    public const string StandbyFile = "standby.signal";

    private const string LockFile = "postmaster.pid";
    private const int ProtocolVersion = 3 << 16;
    private const string AuthenticationOk = "R\0\0\0\u0008\0\0\0\0";
    private const string Terminate = "X\0\0\0\u0004";
    private const string CannotConnectNow = "C57P03";
    private const string MissingExtension =
        @"extension \S+ is not available|could not (?:open extension control|access) file \S+: No such file";

    private static readonly string[] StaleLockMessages =
        [$"\"{LockFile}\" is empty", $"\"{LockFile}\" already exists", $"bogus data in lock file \"{LockFile}\""];

    public override string Repository => "postgres";

    public override string Title => "PostgreSQL";

    public override string Program => "postgres";

    public override IEnumerable<string> Images => [Repository, .. ImageExtension.All.SelectMany(static extension => extension.Images)];

    public override IEnumerable<string> SetupTools => ["initdb", "psql"];

    public override IEnumerable<string> InstallPrefixes => ["/usr/lib/postgresql/*", "/usr/pgsql-*", "/usr/local/pgsql"];

    public override IEnumerable<string> Clients => ["pg_isready", "psql"];

    public override IEnumerable<string> ClientVariables => ["PGHOST=localhost"];

    public override string InitializationLog =>
        "LOG:  database system is ready to accept connections\nPostgreSQL init process complete; ready for start up.\n";

    public override Failover Failover =>
        new("exec pg_ctl promote --wait", static program => $"{program.Environment[PostgreSqlSettings.Data]}/{StandbyFile}");

    /// <summary>After SIGTERM, the server would wait for all its clients to disconnect.</summary>
    public override int StopSignal => SignalNames.Interrupt;

    public override int FeatureNumbers => 1;

    // A missing table or column is the user's own, unless it belongs to the catalog.
    public override string UnknownFeature =>
        @"(?:function \S+\(.*\)|(?:type|collation) ""\S+"".*|relation ""pg_\S+) does not exist|operator does not exist.*"
        + @"|syntax error at or near \S+|unrecognized [\w ]*(?:parameter|option) \S+|option \S+ not recognized"
        + $"|subquery in FROM must have an alias|permission denied for schema public|{MissingExtension}";

    public override ServerPackages PackagesOf(PresetImage image)
    {
        string major = image.FeatureVersion;
        string dnf = $"postgresql{major}-server postgresql{major}-contrib";
        string conda = ServerPackages.Pin("postgresql", image);
        if (ImageExtension.Of(image.Repository) is not { } extension)
        {
            return new(major is [] ? "postgresql" : $"postgresql-{major}", dnf, conda);
        }

        // Debian's package of an extension has the version of the server in its name, and depends on that server.
        string apt = major is [] ? $"'postgresql-*-{extension.AptSuffix}'" : $"postgresql-{major}-{extension.AptSuffix}";
        return new(apt, $"{dnf} {extension.Package}", $"{conda} {extension.Package}");
    }

    public override string? FindMissingExtension(InstalledServer server, string image) =>
        ImageExtension.Of(image) is { } extension && extension.VersionIn(server) is null ? extension.Name : null;

    public override void Check(HostedSystem system, HostedService service) => PostgreSqlData.Check(system, service);

    public override IEnumerable<ServerDifference> DifferencesOf(InstalledServer server, HostedService service)
    {
        if (ImageExtension.Of(service.Image)?.DifferenceOf(server, service.Image!) is { } ofExtension)
        {
            yield return ofExtension;
        }

        if (ImageLocale.IsLacking(service))
        {
            yield return new($"{Title} sorts text by code point", $"install the locale {ImageLocale.Name}", Errors: null);
        }

        // Some distributions have a separate package for the extensions that the image includes.
        string[] folders = ["../lib", "../lib/postgresql", "../lib64/pgsql"];
        if (!folders.Any(folder => File.Exists(Path.Join(server.Folder, folder, "hstore.so"))))
        {
            yield return new($"{Title} lacks the extensions of its image", "install its package 'contrib'", MissingExtension)
            {
                ChangesAnswers = false,
            };
        }
    }

    public override HostedService AddData(ServerSetup setup, HostedService service, CancellationToken cancellation) =>
        DataOf(setup).Prepare(service, cancellation);

    public override HostedProgram Connect(ServerSetup setup, HostedService service, HostedProgram program) =>
        DataOf(setup).Configure(service, program);

    // No other machine can use a Unix socket, and its folder may have the lock file of a real server.
    public override HostedProgram Configure(HostedService service, HostedProgram program) =>
        ServerCommand.Append(this, program, "-c", "unix_socket_directories=");

    // A power loss can leave the lock file empty or torn. The server that has written it is no longer running.
    public override string? FindRepair(string log, IEnumerable<string> files) =>
        StaleLockMessages.Any(message => log.Contains(message, StringComparison.Ordinal)) ? $"rm -f \"$PGDATA/{LockFile}\"" : null;

    public override async Task<string?> ProbeAsync(
        IConnection connection, IReadOnlyDictionary<string, string> variables, CancellationToken cancellationToken)
    {
        string answer = await StartupOf(variables).SendAsync(connection, cancellationToken);
        if (answer.StartsWith(AuthenticationOk, StringComparison.Ordinal))
        {
            // Otherwise the server logs a lost connection.
            await connection.WriteAsync(Encoding.Latin1.GetBytes(Terminate), cancellationToken);
        }

        // As for pg_isready, an error about the user or the database does not count.
        string[] fields = answer.Split('\0');
        if (fields.Contains(CannotConnectNow))
        {
            return $"answers: {Array.FindLast(fields, static one => one is ['M', ..])?[1..]}";
        }

        return answer is ['R' or 'E', ..] ? null : WrongAnswer;
    }

    private static PostgreSqlData DataOf(ServerSetup setup) => new(setup.System, setup.ServerOf, setup.Folders);

    private static ProbeRequest StartupOf(IReadOnlyDictionary<string, string> variables)
    {
        string user = variables.GetValueOrDefault(PostgreSqlSettings.User, "postgres");
        byte[] message = [.. new byte[2 * sizeof(int)], .. Encoding.UTF8.GetBytes($"user\0{user}\0database\0postgres\0\0")];
        BinaryPrimitives.WriteInt32BigEndian(message, message.Length);
        BinaryPrimitives.WriteInt32BigEndian(message.AsSpan(sizeof(int)), ProtocolVersion);
        return new ProbeRequest(
            message, static answer => answer.Length > sizeof(int) && answer.Length > BinaryPrimitives.ReadInt32BigEndian(answer[1..]));
    }
}
