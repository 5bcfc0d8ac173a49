using SimGraph.Properties;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Runtime;

/// <summary>The first byte of a request selects what the handler does.</summary>
public sealed class MessageServerTests
{
    private const byte Echo = 0;
    private const byte FailingDisk = 1;
    private const byte Defect = 2;
    private const byte Endless = 3;
    private static readonly NetworkAddress Address = new("server", 1);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    [Fact]
    public void An_IO_failure_ends_only_its_connection() => Assert.Null(Run(async (first, second, _) =>
    {
        await Assert.ThrowsAsync<NetworkException>(() => RoundTripAsync(first, FailingDisk));
        await RoundTripAsync(second, Echo);
    }));

    [Fact]
    public void Any_other_exception_is_a_failure_of_the_task() => Assert.Equal(
        "unhandled.InvalidOperationException",
        Run((first, _, _) => Assert.ThrowsAsync<NetworkException>(() => RoundTripAsync(first, Defect)))?.Name);

    [Fact]
    public void A_stop_ends_idle_connections_and_requests_in_progress() => Assert.Null(Run(async (first, second, harness) =>
    {
        await RoundTripAsync(first, Echo);
        await second.SendAsync(new[] { Endless }, CancellationToken.None);
        await harness.Clock.DelayAsync(Moment, CancellationToken.None);
    }));

    private static async Task RoundTripAsync(MessageConnection connection, byte request) =>
        Assert.Equal([request], (await connection.RequestAsync(new[] { request }, CancellationToken.None)).ToArray());

    private static Violation? Run(Func<MessageConnection, MessageConnection, IPlatform, Task> use) =>
        Worlds.Run(1, async (world, harness) =>
        {
            Machine server = world.AddMachine("server", StrictMachines.Options);
            server.Boot(static (platform, stop) =>
                MessageServer.RunAsync(platform, Address, (request, token) => AnswerAsync(platform, request, token), stop));
            await harness.Clock.DelayAsync(Moment, CancellationToken.None);
            await using var first = new MessageConnection(await harness.Network.ConnectAsync(Address, CancellationToken.None));
            await using var second = new MessageConnection(await harness.Network.ConnectAsync(Address, CancellationToken.None));
            await use(first, second, harness);
            await server.StopAsync(Moment);
        }).Violation;

    private static async ValueTask<ReadOnlyMemory<byte>> AnswerAsync(
        IPlatform platform, ReadOnlyMemory<byte> request, CancellationToken stop)
    {
        switch (request.Span[0])
        {
            case FailingDisk:
                throw new IOException("the disk failed");
            case Defect:
                throw new InvalidOperationException("a defect");
            case Endless:
                await platform.Clock.DelayAsync(TimeSpan.FromHours(1), stop);
                break;
        }

        return request;
    }
}
