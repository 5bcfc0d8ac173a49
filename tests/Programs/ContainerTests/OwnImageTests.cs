using System.Net.Sockets;
using DotNet.Testcontainers.Builders;
using DotNet.Testcontainers.Configurations;
using DotNet.Testcontainers.Containers;
using Xunit;

namespace SimGraph.ContainerTests;

/// <summary>Needs no server, only an image with sh, cat and sleep.</summary>
public sealed class OwnImageTests
{
    [Fact]
    public async Task RunsAContainer()
    {
        await using IContainer container = new ContainerBuilder("tiny:1")
            .WithCommand("sh", "-c", "echo ready $WORD; exec sleep 1000")
            .WithEnvironment("WORD", "one")
            .WithResourceMapping("copied"u8.ToArray(), FilePath.Of("/data/file"))
            .WithWaitStrategy(Wait.ForUnixContainer().UntilMessageIsLogged("ready one"))
            .Build();
        await container.StartAsync();
        ExecResult result = await container.ExecAsync(["sh", "-c", "cat /data/file; exit 3"]);
        Assert.Equal(("copied", 3), (result.Stdout, result.ExitCode));
        await container.StopAsync();
        Assert.Equal(TestcontainersStates.Exited, container.State);
    }

    // A client without an endpoint ignores DOCKER_HOST. No real engine has this folder.
    [Fact]
    public async Task ReachesTheEngineAtItsSocket()
    {
        const string Path = "/run/simulated/docker.sock";
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(Path));
        Assert.Equal(Path, socket.RemoteEndPoint!.ToString());
        await socket.SendAsync("GET /info HTTP/1.1\r\nHost: docker\r\n\r\n"u8.ToArray());
        using var reader = new StreamReader(new NetworkStream(socket));
        Assert.Contains("SimGraph", await reader.ReadToEndAsync(), StringComparison.Ordinal);
    }
}
