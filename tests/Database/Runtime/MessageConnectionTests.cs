using System.Text;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class MessageConnectionTests
{
    private const int LengthMax = 1000;
    private static readonly NetworkAddress Server = new("server", 1);

    private static readonly SimulationTestOptions Fragmented = new()
    {
        Seeds = 500,
        RepeatsInNewProcess = false,
        Network =
            new NetworkOptions { Faults = NetworkFaultOptions.None with { PartialReadPartsPerMillion = 500_000,
            SegmentationPartsPerMillion = 500_000 } },
    };

    [Fact]
    public void End_of_stream_between_messages_is_not_a_failure() => RunPair(
        async (peer, stop) =>
        {
            await using var messages = new MessageConnection(peer, LengthMax);
            await messages.SendAsync(new byte[3], stop);
        },
        async (connection, stop) =>
        {
            await using var messages = new MessageConnection(connection, LengthMax);
            Assert.Equal(3, (await messages.ReceiveAsync(stop))?.Length);
            Assert.Null(await messages.ReceiveAsync(stop));
        });

    [Fact]
    public void A_message_arrives_intact() => RunPair(
        async (peer, stop) =>
        {
            await using var messages = new MessageConnection(peer, LengthMax);
            while (await messages.ReceiveAsync(stop) is { } request)
            {
                await messages.SendAsync(request, stop);
            }
        },
        async (connection, stop) =>
        {
            await using var messages = new MessageConnection(connection, LengthMax);
            foreach (int length in (int[])[0, 1, LengthMax])
            {
                byte[] sent = [.. Enumerable.Range(0, length).Select(static i => (byte)i)];
                Assert.Equal(sent, (await messages.RequestAsync(sent, stop)).ToArray());
            }

            await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => messages.SendAsync(new byte[LengthMax + 1], stop).AsTask());
        });

    [Theory]
    [InlineData(new byte[] { 255, 255, 255, 127 }, "more than 1000")]
    [InlineData(new byte[] { 255, 255, 255, 255 }, "more than 1000")]
    [InlineData(new byte[] { 5, 0, 0, 0, 1 }, "before its message was complete")]
    [InlineData(new byte[] { 5, 0, 0, 0 }, "before its message was complete")]
    [InlineData(new byte[] { 5, 0 }, "before its message was complete")]
    public void A_broken_message_ends_the_connection(byte[] bytes, string problem) => RunPair(
        async (peer, stop) =>
        {
            await using IConnection owned = peer;
            await peer.WriteAsync(bytes, stop);
            peer.CompleteWrites();
            await Assert.ThrowsAnyAsync<Exception>(async () => Assert.NotEqual(0, await peer.ReadAsync(new byte[1], stop)));
        },
        async (connection, stop) =>
        {
            await using var messages = new MessageConnection(connection, LengthMax);
            NetworkException exception = await Assert.ThrowsAsync<NetworkException>(() => messages.ReceiveAsync(stop).AsTask());
            Assert.Contains(problem, exception.Message, StringComparison.Ordinal);
        });

    [Fact]
    public void A_connection_is_read_as_a_stream() => RunPair(
        async (peer, stop) =>
        {
            await using IConnection owned = peer;
            await using var writer = new StreamWriter(new ConnectionStream(peer), Encoding.UTF8);
            await writer.WriteAsync("one\ntwo\n".AsMemory(), stop);
            await writer.FlushAsync(stop);
            await peer.ReadAsync(new byte[1], stop);
        },
        async (connection, stop) =>
        {
            await using IConnection owned = connection;
            using var reader = new StreamReader(new ConnectionStream(connection), Encoding.UTF8);
            Assert.Equal("one", await reader.ReadLineAsync(stop));
            Assert.Equal("two", await reader.ReadLineAsync(stop));
        });

    private static void RunPair(Func<IConnection, CancellationToken, Task> server, Func<IConnection, CancellationToken, Task> client) =>
        SimulationTest.Run(
            async (world, _) =>
            {
                world.AddMachine("server", new MachineOptions()).Boot(async (platform, stop) =>
                {
                    await using IListener listener = await platform.Network.ListenAsync(Server, stop);
                    await server(await listener.AcceptAsync(stop), stop);
                });
                await world.AddMachine("client", new MachineOptions())
                    .Boot(async (platform, stop) => await client(await platform.Network.ConnectAsync(Server, stop), stop)).Exited;
                await world.Machines[0].StopAsync(TimeSpan.FromSeconds(1));
            },
            options: Fragmented);
}
