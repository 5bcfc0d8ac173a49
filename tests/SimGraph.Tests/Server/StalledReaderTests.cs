using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>The output of the server is a pipe that nobody reads, such as that of a pager that was left open.</summary>
public sealed class StalledReaderTests : IDisposable
{
    /// <summary>More than fit into the queue of the log (2,500) and the pipe after it (64 KiB).</summary>
    private const int Messages = 4000;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly NetworkAddress _address = new("127.0.0.1", LoopbackCluster.FreePorts(1)[0]);

    private Process? _server;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        if (_server is { HasExited: false })
        {
            _server.Kill();
            _server.WaitForExit();
        }

        _server?.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task A_node_answers_and_stops_while_nobody_reads_its_log()
    {
        Process server = await StartUnreadAsync("--log-format", "json");
        Assert.Equal(0, await TerminateAsync(server));
    }

    [Fact]
    public async Task A_reader_that_returns_is_told_how_many_messages_were_dropped()
    {
        Process server = await StartUnreadAsync();
        Task reading = server.StandardOutput.BaseStream.CopyToAsync(Stream.Null, Cancellation);
        Task<string?> notice = server.StandardError.ReadLineAsync(Cancellation).AsTask();
        while (!notice.IsCompleted)
        {
            await CauseWarningAsync();
        }

        Assert.Matches("^[1-9][0-9]* message\\(s\\) dropped", await notice);
        Assert.Equal(0, await TerminateAsync(server));
        await reading;
    }

    [Fact]
    public async Task A_start_that_fails_ends_while_nobody_reads()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory, "file"), "not a folder", Cancellation);
        Process server = StartOnFullPipe(ServerArguments("file"));
        await server.WaitForExitAsync(Cancellation).WaitAsync(Limit, Cancellation);
        Assert.Equal(6, server.ExitCode);
    }

    private Process Start(string[] arguments)
    {
        var start = new ProcessStartInfo(arguments[0], arguments[1..]) { RedirectStandardOutput = true, RedirectStandardError = true };
        return _server = Process.Start(start) ?? throw new InvalidOperationException("the server does not start");
    }

    private static async Task<int> TerminateAsync(Process server)
    {
        using Process kill = Process.Start("sh", ["-c", $"kill -TERM {server.Id}"]);
        await server.WaitForExitAsync(Cancellation).WaitAsync(Limit, Cancellation);
        return server.ExitCode;
    }

    private string[] ServerArguments(string data) =>
    [
        Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", "exec",
        Path.Combine(AppContext.BaseDirectory, "simgraph-server.dll"),
        "--id", "1", "--data", Path.Combine(_directory, data), "--member", $"1={_address}",
    ];

    /// <summary>Standard output and standard error are one pipe, which is full before the server starts.</summary>
    private Process StartOnFullPipe(string[] arguments)
    {
        const string Script = """
            mkfifo "$0" && exec 3<>"$0"
            dd if=/dev/zero of="$0" bs=4096 oflag=nonblock 2>/dev/null
            exec "$@" >&3 2>&3
            """;
        return Start(["sh", "-c", Script, Path.Combine(_directory, "pipe"), .. arguments]);
    }

    /// <summary>A node that has logged more than its queue and its pipe hold.</summary>
    private async Task<Process> StartUnreadAsync(params string[] options)
    {
        Process server = Start([.. ServerArguments("data"), .. options]);
        while (await server.StandardOutput.ReadLineAsync(Cancellation) is { } line
            && !line.Contains(" listens at ", StringComparison.Ordinal))
        {
        }

        for (int i = 0; i < Messages; i++)
        {
            await CauseWarningAsync();
        }

        return server;
    }

    /// <summary>The node refuses a client of another cluster, and logs that.</summary>
    private async Task CauseWarningAsync()
    {
        var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Client, 0, 0, "another", string.Empty);
        var limits = new DialLimits(Limit, Limit, FrameFormat.DefaultPayloadMax);
        await Assert.ThrowsAsync<HandshakeRefusedException>(
            () => DialledConnection.DialAsync(NewPlatform(), _address, hello, limits, Cancellation));
    }

    private ProductionPlatform NewPlatform() =>
        new("client", new SocketNetwork(), new FileSystemDisk(_directory), NullLoggerFactory.Instance);
}
