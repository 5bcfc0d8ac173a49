// These tests run against NetMQ over loopback and against the simulated sockets. No test relies on behaviour that ZeroMQ leaves unspecified
// (how many messages the network buffers hold, or exactly when a subscription arrives): a test repeats a send until it observes the effect.

using System.Globalization;
using System.Text;
using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>The contract of <see cref="IMessageSockets"/> and <see cref="IMessageSocket"/>.</summary>
public abstract partial class MessageConformance
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(5);
    private static readonly MessageSocketOptions Quick = new() { ReconnectInterval = TimeSpan.FromMilliseconds(20) };

    /// <summary>Runs the body on two machines. Fails if the body throws or hangs.</summary>
    protected abstract Task RunAsync(Func<IPlatform, IPlatform, Task> body);

    /// <summary>The host name that the machine binds to and that its peers connect to.</summary>
    protected abstract string HostOf(IPlatform platform);

    /// <summary>A message size at which a few hundred messages overflow every buffer between sender and receiver.</summary>
    protected abstract int LargeMessageBytes { get; }

    private static Message Text(params string[] frames) =>
        new([.. frames.Select(frame => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(frame))]);

    private static string[] Texts(Message message) =>
        [.. Enumerable.Range(0, message.Count).Select(i => Encoding.UTF8.GetString(message[i].Span))];

    private static ReadOnlyMemory<byte> Bytes(string text) => Encoding.UTF8.GetBytes(text);

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    private ValueTask<NetworkAddress> BindAsync(IPlatform platform, IMessageSocket socket) =>
        socket.BindAsync(new NetworkAddress(HostOf(platform), 0), CancellationToken.None);

    private static ValueTask<Message> ReceiveAsync(IMessageSocket socket) => socket.ReceiveAsync(CancellationToken.None);

    private static ValueTask<SendOutcome> SendAsync(IMessageSocket socket, Message message) =>
        socket.SendAsync(message, CancellationToken.None);

    /// <summary>Publishes heartbeats until the subscriber receives one, which proves that its subscription has arrived.</summary>
    private static async Task JoinAsync(IPlatform platform, IMessageSocket publisher, IMessageSocket subscriber, string topic)
    {
        using var joined = new CancellationTokenSource();
        Task beating = BeatAsync(platform, publisher, topic, joined.Token);
        Assert.Equal([topic, "beat"], Texts(await ReceiveAsync(subscriber)));
        joined.Cancel();
        await beating;
        await SendAsync(publisher, Text(topic, "joined"));
        while (Texts(await ReceiveAsync(subscriber))[1] != "joined")
        {
            // Discard the heartbeats that were still in flight.
        }
    }

    private static async Task BeatAsync(IPlatform platform, IMessageSocket publisher, string topic, CancellationToken joined)
    {
        while (!joined.IsCancellationRequested)
        {
            await SendAsync(publisher, Text(topic, "beat"));
            await platform.Clock.DelayAsync(Pause, CancellationToken.None);
        }
    }

    /// <summary>Retries a send until the router knows the peer.</summary>
    private static async Task<SendOutcome> RouteAsync(IPlatform platform, IMessageSocket router, Message message)
    {
        SendOutcome outcome = await SendAsync(router, message);
        while (outcome == SendOutcome.Unreachable)
        {
            await platform.Clock.DelayAsync(Pause, CancellationToken.None);
            outcome = await SendAsync(router, message);
        }

        return outcome;
    }

    /// <summary>
    /// Waits for the expected number of messages without a timeout, then keeps receiving until the socket is idle for 500 ms.
    /// </summary>
    private static async Task<List<Message>> DrainAsync(IPlatform platform, IMessageSocket socket, int expected)
    {
        var received = new List<Message>();
        while (received.Count < expected)
        {
            received.Add(await ReceiveAsync(socket));
        }

        while (true)
        {
            using var deadline = Deadline.After(platform.Clock, TimeSpan.FromMilliseconds(500), CancellationToken.None);
            try
            {
                received.Add(await socket.ReceiveAsync(deadline.Token));
            }
            catch (OperationCanceledException)
            {
                return received;
            }
        }
    }
}
