using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>A PostgreSQL server in a temporary folder, which listens only on a Unix socket there.</summary>
internal sealed class PostgresServer : IAsyncDisposable
{
    private const string DebianFolder = "/usr/lib/postgresql";

    private readonly string _folder = Path.Join(Path.GetTempPath(), $"simgraph-pg-{Path.GetRandomFileName()}");

    public string ConnectionString => $"Host={_folder};Database=postgres;Username=test";

    private static IEnumerable<string> DebianPrograms =>
        Directory.Exists(DebianFolder) ? Directory.GetDirectories(DebianFolder).Select(static version => Path.Join(version, "bin")) : [];

    public async Task StartAsync()
    {
        await RunAsync("initdb", "--no-sync", "--no-locale", "--encoding=UTF8", "--auth=trust", "--username=test");
        await RunAsync("pg_ctl", "start", "--timeout=43200", "--log", Path.Join(_folder, "log"), "-o", $"-F -h '' -k '{_folder}'");
    }

    public async ValueTask DisposeAsync()
    {
        if (File.Exists(Path.Join(_folder, "postmaster.pid")))
        {
            await RunAsync("pg_ctl", "stop", "--timeout=43200", "--mode=immediate");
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
