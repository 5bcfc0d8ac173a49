using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>A PostgreSQL server in a temporary folder, which listens only on a Unix socket there.</summary>
internal sealed class PostgresServer : IAsyncDisposable
{
    private const string DebianFolder = "/usr/lib/postgresql";

    private readonly string _folder = Path.Join(Path.GetTempPath(), $"simgraph-pg-{Path.GetRandomFileName()}");

    public string ConnectionString => $"Host={_folder};Database=postgres;Username=test";

    private static string? Programs => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Concat(Directory.Exists(DebianFolder) ? Directory.GetDirectories(DebianFolder).Select(static one => Path.Join(one, "bin")) : [])
        .FirstOrDefault(static folder => File.Exists(Path.Join(folder, "initdb")));

    public async Task StartAsync()
    {
        Assert.SkipWhen(Programs is null, "PostgreSQL is not installed; .ci/run installs it");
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
        // PostgreSQL does not run as root.
        string[] user = Environment.IsPrivilegedProcess ? ["runuser", "-u", "nobody", "--"] : [];
        string[] line = [.. user, Path.Join(Programs, program), "-D", _folder, .. arguments];
        ChildResult result = await ChildProcess.RunAsync(
            new ChildCommand(line[0], line[1..], Path.GetTempPath(), RealTime.NoLimit), CancellationToken.None);
        Assert.True(result.Succeeded, result.Explanation);
    }
}
