using SimGraph.Soak.Processes;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>A PostgreSQL server in a temporary folder, which listens on a loopback address of its own.</summary>
internal sealed class PostgresServer : IAsyncDisposable
{
    private const string DebianFolder = "/usr/lib/postgresql";
    private const string Address = "127.0.0.1";

    private readonly string _folder = Path.Join(Path.GetTempPath(), $"simgraph-pg-{Path.GetRandomFileName()}");
    private readonly int _port = LoopbackCluster.FreePorts(1)[0];

    public string ConnectionString => $"Host={Address};Port={_port};Database=postgres;Username=test";

    private static IEnumerable<string> DebianPrograms =>
        Directory.Exists(DebianFolder) ? Directory.GetDirectories(DebianFolder).Select(static version => Path.Join(version, "bin")) : [];

    public async Task StartAsync()
    {
        await RunAsync("initdb", "--no-sync", "--no-locale", "--encoding=UTF8", "--auth=trust", "--username=test");
        await ResumeAsync();
    }

    public async Task StartAsStandbyAsync(PostgresServer primary)
    {
        await RunAsync("pg_basebackup", "-h", Address, "-p", $"{primary._port}", "-U", "test", "-R", "--no-sync", "--checkpoint=fast");
        await ResumeAsync();
    }

    public Task PromoteAsync() => RunAsync("pg_ctl", "promote", "--timeout=43200");

    /// <summary>Starts the server with the data that it has.</summary>
    public Task ResumeAsync() =>
        RunAsync("pg_ctl", "start", "--timeout=43200", "--log", Path.Join(_folder, "log"), "-o", $"-F -h {Address} -p {_port} -k ''");

    /// <param name="mode">With <c>immediate</c>, the next start recovers as after a crash.</param>
    public Task StopAsync(string mode) => RunAsync("pg_ctl", "stop", "--timeout=43200", $"--mode={mode}");

    /// <summary>The options of a worker that has no shortage of time.</summary>
    public string[] Campaign(int seeds) => ["--postgres", ConnectionString, "--campaign", "night", "--seeds", $"{seeds}", "--time", "9h"];

    public async ValueTask DisposeAsync()
    {
        if (File.Exists(Path.Join(_folder, "postmaster.pid")))
        {
            await StopAsync("immediate");
        }

        if (Directory.Exists(_folder))
        {
            Directory.Delete(_folder, recursive: true);
        }
    }

    private async Task RunAsync(string program, params string[] arguments)
    {
        string path = InstalledPrograms.Require(program, DebianPrograms);

        // PostgreSQL does not run as root.
        string[] user = Environment.IsPrivilegedProcess ? [InstalledPrograms.Require("runuser", "/usr/sbin"), "-u", "nobody", "--"] : [];
        string[] line = [.. user, path, "-D", _folder, .. arguments];
        ChildResult result = await ChildProcess.RunAsync(
            new ChildCommand(line[0], line[1..], Path.GetTempPath(), RealTime.NoTimeout), CancellationToken.None);
        Assert.True(result.Succeeded, result.Explanation);
    }
}
