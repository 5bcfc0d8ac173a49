// Negative controls for NetMQ weaknesses that the simulated sockets reproduce only when an option enables them.

using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Messaging;
using SimGraph.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class MessagingOptionsTests
{
    private const int Always = 1_000_000;
    private static readonly NetworkAddress Address = new("server", 9000);
    private static readonly MessageSocketOptions Narrow = new() { SendHighWaterMark = 8, ReceiveHighWaterMark = 1 };

    // Larger than a socket's write batch, so that messages leave its queue one at a time.
    private static readonly Message Large = new(new byte[9000]);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_full_sender_has_room_again_after_half_of_its_queue_has_drained(bool inSteps) => Run(
        new MessagingOptions { FreesSpaceInSteps = inSteps },
        async (_, server, client) =>
        {
            await using IMessageSocket pull = server.Messaging.Open(MessageSocketKind.Pull, Narrow);
            await pull.BindAsync(Address, CancellationToken.None);
            await using IMessageSocket push = client.Messaging.Open(MessageSocketKind.Push, Narrow);
            await push.ConnectAsync(Address, CancellationToken.None);
            await SettleAsync(client);
            while (await FillAsync(push) > 0)
            {
                await SettleAsync(client);
            }

            var rooms = new List<int>();
            for (int i = 0; i < 16; i++)
            {
                await pull.ReceiveAsync(CancellationToken.None);
                await SettleAsync(client);
                rooms.Add(await FillAsync(push));
            }

            // A sender that expects one free slot after each received message is wrong three times out of four.
            Assert.Equal(inSteps ? 12 : 0, rooms.Count(static room => room == 0));
            Assert.Equal(16, rooms.Sum());
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_subscriber_whose_greeting_is_lost_receives_nothing_unless_the_publisher_times_it_out(bool limited) => Run(
        limited ? new MessagingOptions() : MessagingOptions.Faithful,
        async (world, server, client) =>
        {
            await using IMessageSocket publisher = server.Messaging.Open(MessageSocketKind.Publisher, new MessageSocketOptions());
            await publisher.BindAsync(Address, CancellationToken.None);
            world.Network.FaultOptions = new NetworkFaultOptions { MutePartsPerMillion = Always }.WithLinuxRetransmission();
            await using IMessageSocket subscriber = client.Messaging.Open(MessageSocketKind.Subscriber, new MessageSocketOptions());
            await subscriber.SubscribeAsync(default, CancellationToken.None);
            await subscriber.ConnectAsync(Address, CancellationToken.None);
            await SettleAsync(client);
            world.Network.FaultOptions = NetworkFaultOptions.None.WithLinuxRetransmission();
            for (int i = 0; i < 600; i++)
            {
                await publisher.SendAsync(new Message(new byte[1]), CancellationToken.None);
                await SettleAsync(client);
            }

            using var deadline = Deadline.After(client.Clock, TimeSpan.FromSeconds(1), CancellationToken.None);
            if (limited)
            {
                await subscriber.ReceiveAsync(deadline.Token);
            }
            else
            {
                await Assert.ThrowsAnyAsync<OperationCanceledException>(async () => await subscriber.ReceiveAsync(deadline.Token));
            }
        });

    private static async Task<int> FillAsync(IMessageSocket push)
    {
        int sent = 0;
        while (await push.TrySendAsync(Large, CancellationToken.None) == SendOutcome.Queued)
        {
            sent++;
        }

        return sent;
    }

    private static Task SettleAsync(IPlatform platform) => platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);

    private static void Run(MessagingOptions messaging, Func<World, IPlatform, IPlatform, Task> body)
    {
        RunResult result = Worlds.Run(
            1,
            async (world, _) =>
            {
                (Machine server, IPlatform serverPlatform) = await Worlds.BootIdleAsync(world, "server");
                (Machine client, IPlatform clientPlatform) = await Worlds.BootIdleAsync(world, "client");
                await body(world, serverPlatform, clientPlatform);
                await client.StopAsync(Worlds.StopTimeout);
                await server.StopAsync(Worlds.StopTimeout);
            },
            options => options with { Network = new NetworkOptions { Messaging = messaging } });
        Assert.Null(result.Violation);
    }
}
