using System.IO.Pipes;
using System.Net.Sockets;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>Unix sockets and pipes belong to their machine. The Oracle compares their calls with those of Linux.</summary>
[LinuxOnly("the pipes of Windows are refused")]
public sealed class PipeTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    private string Name => Path.Join(_folder, "name");

    [Fact]
    public void The_attributes_of_a_pipe_are_not_those_of_a_file() => Runs.Passing(static _ =>
    {
        SafeFileHandle.CreateAnonymousPipe(out SafeFileHandle reader, out SafeFileHandle writer);
        using (reader)
        using (writer)
        {
            File.SetLastWriteTimeUtc(reader, DateTime.UnixEpoch);
        }

        return Task.CompletedTask;
    });

    [Fact]
    public void Each_process_has_its_own_named_pipes() => Runs.Passing(async (world, _) =>
    {
        List<int> received = [];
        async Task ServeAsync(Runtime.IPlatform platform, CancellationToken stop)
        {
            await using var server = new NamedPipeServerStream("one instance", PipeDirection.In);
            await using var client = new NamedPipeClientStream(Environment.MachineName, "one instance", PipeDirection.Out);
            await Task.WhenAll(server.WaitForConnectionAsync(stop), client.ConnectAsync(stop));
            client.WriteByte(7);
            received.Add(server.ReadByte());
            await Task.Delay(Timeout.Infinite, stop);
        }

        Machine[] machines = [world.AddMachine("a", new MachineOptions()), world.AddMachine("b", new MachineOptions())];
        Array.ForEach(machines, machine => machine.Boot(ServeAsync));
        await Task.Delay(10_000);
        machines[0].Crash();
        machines[0].Boot(ServeAsync);
        await Task.Delay(10_000);
        Array.ForEach(machines, static machine => machine.Crash());
        Assert.Equal([7, 7, 7], received);
    });

    [Fact]
    public void The_file_of_a_Unix_socket_outlives_a_crash() => Runs.Passing(async (world, _) =>
    {
        Machine machine = world.AddMachine("server", new MachineOptions());
        machine.Boot(async (_, stop) =>
        {
            using Socket listener = Bound();
            await Task.Delay(Timeout.Infinite, stop);
        });
        await Task.Delay(10_000);
        machine.Crash();
        await machine.Boot((_, _) =>
        {
            using Socket socket = Create();
            var address = new UnixDomainSocketEndPoint(Name);
            Assert.Equal(SocketError.AddressAlreadyInUse, Assert.Throws<SocketException>(() => socket.Bind(address)).SocketErrorCode);
            Assert.Equal(SocketError.ConnectionRefused, Assert.ThrowsAny<SocketException>(() => socket.Connect(address)).SocketErrorCode);
            return Task.CompletedTask;
        }).Exited;
    });

    // A finalizer calls the same methods as Dispose.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_listener_that_is_disposed_after_its_run_deletes_no_real_file(bool isPipe)
    {
        IDisposable? listener = null;
        Runs.Of(_ => Task.FromResult(listener = isPipe ? new NamedPipeServerStream(Name) : Bound()));
        File.WriteAllText(Name, "real");

        listener!.Dispose();

        Assert.True(File.Exists(Name));
    }

    [Fact]
    public void A_machine_cannot_reach_a_real_listener()
    {
        using Socket real = Bound();
        real.Listen();

        Runs.Passing(async _ =>
        {
            using Socket client = Create();
            await Assert.ThrowsAnyAsync<SocketException>(() => client.ConnectAsync(new UnixDomainSocketEndPoint(Name)));
        });

        Assert.False(real.Poll(0, SelectMode.SelectRead));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static Socket Create() => new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

    private Socket Bound()
    {
        Socket socket = Create();
        socket.Bind(new UnixDomainSocketEndPoint(Name));
        return socket;
    }
}
