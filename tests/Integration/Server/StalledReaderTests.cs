using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Tests.Replication;
using Xunit;

namespace SimGraph.Tests.Server;

/// <summary>The server writes its output to a pipe that is not being read, as when a pager is left open.</summary>
public sealed class StalledReaderTests : IDisposable
{
    /// <summary>More messages than fit into the log queue (2,500) plus the pipe (64 KiB).</summary>
    private const int Messages = 4000;

    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;
    private readonly NetworkAddress _address = new("127.0.0.1", LoopbackCluster.FreePorts(1)[0]);

    private TestProcess? _server;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _server?.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task A_node_responds_and_stops_while_its_log_is_not_read()
    {
        TestProcess server = await StartUnreadAsync("--log-format", "json");
        Assert.Equal(0, await TerminateAsync(server));
    }

    [Fact, Nightly("commands")]
    public async Task The_number_of_dropped_messages_is_reported_when_reading_resumes()
    {
        TestProcess server = await StartUnreadAsync();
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
    public async Task A_failed_start_exits_even_if_the_output_pipe_is_full()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory, "file"), "not a folder", Cancellation);
        TestProcess server = StartOnFullPipe(Command("file"));
        await server.WaitForExitAsync(Cancellation);
        Assert.Equal(6, server.ExitCode);
    }

    private TestProcess Start(ProcessStartInfo start) => _server = new TestProcess(start);

    private static async Task<int> TerminateAsync(TestProcess server)
    {
        await server.SignalAsync("TERM");
        await server.WaitForExitAsync(Cancellation);
        return server.ExitCode;
    }

    private ProcessStartInfo Command(string data, params string[] options) =>
        ServerCommandLine.Of(["--id", "1", "--data", Path.Combine(_directory, data), "--member", $"1={_address}", .. options]);

    /// <summary>Standard output and standard error share one pipe, which is full before the server starts.</summary>
    private TestProcess StartOnFullPipe(ProcessStartInfo server)
    {
        InstalledPrograms.Require("mkfifo");
        InstalledPrograms.Require("dd");
        const string Script = """
            mkfifo "$0" && exec 3<>"$0"
            dd if=/dev/zero of="$0" bs=4096 oflag=nonblock 2>/dev/null
            exec "$@" >&3 2>&3
            """;
        return Start(new ProcessStartInfo("sh", ["-c", Script, Path.Combine(_directory, "pipe"), server.FileName, .. server.ArgumentList]));
    }

    /// <summary>Starts a node and makes it log more than its queue and its pipe can hold.</summary>
    private async Task<TestProcess> StartUnreadAsync(params string[] options)
    {
        TestProcess server = Start(Command("data", options));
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

    /// <summary>Connects as a client of another cluster, which the node refuses and logs.</summary>
    private async Task CauseWarningAsync()
    {
        var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Client, 0, 0, "another", string.Empty);
        var limits = new DialLimits(RealTime.NoTimeout, RealTime.NoTimeout, FrameFormat.DefaultPayloadMax);
        await Assert.ThrowsAsync<HandshakeRefusedException>(
            () => DialledConnection.DialAsync(NewPlatform(), _address, hello, limits, Cancellation));
    }

    private ProductionPlatform NewPlatform() =>
        new("client", new SocketNetwork(), new FileSystemDisk(_directory), NullLoggerFactory.Instance);
}
