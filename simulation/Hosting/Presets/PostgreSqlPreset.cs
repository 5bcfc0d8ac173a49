namespace SimGraph.Hosting.Presets;

/// <summary>The image <c>postgres</c>. <see cref="PostgreSqlData"/> creates its data folder.</summary>
internal sealed class PostgreSqlPreset : Preset
{
    public const string ScriptFolder = "/docker-entrypoint-initdb.d";

    /// <summary>The file in the data folder that makes a server a standby until it is promoted.</summary>
    public const string StandbyFile = "standby.signal";

    private const string LockFile = "postmaster.pid";

    private static readonly string[] StaleLockMessages =
        [$"\"{LockFile}\" is empty", $"\"{LockFile}\" already exists", $"bogus data in lock file \"{LockFile}\""];

    public override string Repository => "postgres";

    public override string Title => "PostgreSQL";

    public override string Program => "postgres";

    public override string Package => "postgresql";

    /// <summary>After SIGTERM, the server would wait for all its clients to disconnect.</summary>
    public override int StopSignal => SignalNames.Interrupt;

    // No other machine can use a Unix socket, and its folder may have the lock file of a real server.
    public override HostedProgram Configure(HostedService service, HostedProgram program) =>
        ServerCommand.Append(this, program, "-c", "unix_socket_directories=");

    // A power loss can leave the lock file empty or torn. The server that has written it is no longer running.
    public override string? FindRepair(string log, IEnumerable<string> files) =>
        StaleLockMessages.Any(message => log.Contains(message, StringComparison.Ordinal)) ? $"rm -f \"$PGDATA/{LockFile}\"" : null;
}
