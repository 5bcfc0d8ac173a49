using System.Net;
using System.Net.Sockets;
using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>The rarer calls of sockets give the same results in a run as on real .NET.</summary>
[LinuxOnly("other systems have other errors")]
public sealed class SocketProgramTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    [Fact]
    public Task Files_are_sent() => CompareAsync(NetworkPrograms.FilesAsync);

    [Fact]
    public Task Only_the_owner_of_a_handle_closes_it() => CompareAsync(NetworkPrograms.HandlesAsync);

    [Fact]
    public Task Pipes_open_and_close() => CompareAsync(NetworkPrograms.PipesAsync);

    [Fact]
    public Task Kestrel_serves_a_Unix_socket() => CompareAsync(NetworkPrograms.HttpOverUnixSocketAsync);

    [Fact]
    public Task A_connect_that_was_reset_frees_its_port() => CompareAsync(static notes => Task.Run(() =>
    {
        var anyPort = new IPEndPoint(IPAddress.Loopback, 0);
        using var listener = new TcpListener(anyPort);
        using var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { Blocking = false };
        listener.Start();
        EndPoint address = listener.LocalEndpoint;
        notes.Try(() => client.Connect(address));
        listener.Server.Poll(-1, SelectMode.SelectRead);
        listener.Stop();
        client.Poll(-1, SelectMode.SelectRead);
        notes.Try(() => client.Connect(address));
        notes.Try(() => client.Bind(anyPort));
    }));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private async Task CompareAsync(Func<Transcript, Task> program)
    {
        (var simulated, var real) = (new Transcript(_folder), new Transcript(_folder));

        Runs.Passing(_ => program(simulated));
        await program(real);

        Assert.Equal(real.Lines, simulated.Lines);
    }
}
