using System.Text;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>The installed MariaDB, as the server of <see cref="LocalMySql"/>.</summary>
internal sealed class MariaDbPreset : Preset
{
    // Stored procedures need the system tables. mariadb-install-db would also need the client's tools, and would load all help texts.
    private const string Install = """
        share=$(dirname "$(command -v mariadbd)")/../share
        {
            echo 'create database if not exists mysql;'
            echo 'use mysql;'
            for script in "$share"/mariadb/*_system_tables.sql "$share"/mysql/*_system_tables.sql "$share"/*_system_tables.sql; do
                if [ -f "$script" ]; then cat "$script"; break; fi
            done
        } | mariadbd "$@" --bootstrap
        """;

    public override string Repository => "mysql";

    /// <summary>It has neither the variables nor the init scripts of the official images, and so must not stand in for them.</summary>
    public override IEnumerable<string> Images => ["simgraph/mariadb"];

    public override string Title => "MariaDB";

    public override string Program => "mariadbd";

    public override string WorkingFolder => "/data";

    public override string UnknownFeature =>
        @"Unknown (?:collation:|system variable) \S+|FUNCTION \S+ does not exist|You have an error in your SQL syntax"
        + "|running with the --skip-grant-tables option";

    // The option files of the real machine describe its own server. The small sizes only make a run cheaper.
    private string[] Settings =>
    [
        "--no-defaults", $"--datadir={WorkingFolder}", "--skip-name-resolve", "--character-set-server=utf8mb4",
        "--innodb-use-native-aio=0", "--innodb-log-file-size=4M", "--innodb-buffer-pool-size=32M", "--aria-pagecache-buffer-size=8M",
        "--key-buffer-size=1M",
    ];

    public override ServerPackages PackagesOf(PresetImage image) => new("mariadb-server", "mariadb-server", Conda: null);

    public override HostedService AddData(ServerSetup setup, HostedService service, CancellationToken cancellation)
    {
        var job = new HostedService(service.Name, new HostedProgram("/bin/sh", ["-c", Install, "init", .. Settings]));
        string source = setup.Folders.Create(setup.ServerOf(service), "the bootstrap", job, new(WorkingFolder), cancellation);
        return service with { Volumes = ServiceFiles.Mount(service.Volumes, new ServiceVolume(WorkingFolder, source)) };
    }

    // Since 10.10, some collations have no ID. MySql.Data cannot connect to a server that lists them.
    public override HostedProgram Connect(ServerSetup setup, HostedService service, HostedProgram program)
    {
        Version version = setup.ServerOf(service).Version;
        bool canHideThem = version >= (version.Major == 10 ? new Version(10, 11, 7) : new Version(11, 2, 3));
        return canHideThem ? ServerCommand.Append(this, program, "--old-mode=UTF8_IS_UTF8MB3,NO_NULL_COLLATION_IDS") : program;
    }

    public override HostedProgram Configure(HostedService service, HostedProgram program) =>
        program with { Arguments = [.. Settings, $"--socket={WorkingFolder}/mysql.sock", .. program.Arguments] };

    public override async Task<string?> ProbeAsync(
        IConnection connection, IReadOnlyDictionary<string, string> variables, CancellationToken cancellationToken)
    {
        // The server speaks first.
        var request = new ProbeRequest([], static answer => MySqlPackets.PayloadsIn(answer) is not []);
        var reader = new ByteReader(Encoding.Latin1.GetBytes(await request.SendAsync(connection, cancellationToken)));
        return MySqlGreeting.Read(ref reader) is null ? WrongAnswer : null;
    }
}
