using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.ZeroMq;

public sealed class NetMqSocketsTests
{
    [Fact]
    [LinuxOnly("threads are counted through /proc")]
    public async Task Disposal_ends_sockets_that_are_still_open_and_the_owner_thread()
    {
        string name = UniqueThreadName();
        var sockets = new NetMqSockets(name);
        IMessageSocket pull = sockets.Open(MessageSocketKind.Pull, new MessageSocketOptions());
        await pull.BindAsync(new NetworkAddress("127.0.0.1", 0), TestContext.Current.CancellationToken);
        ValueTask<Message> receiving = pull.ReceiveAsync(TestContext.Current.CancellationToken);
        Assert.Equal(1, ThreadsNamed(name));

        await sockets.DisposeAsync();
        await sockets.DisposeAsync();

        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await receiving);
        await WaitUntilUnlistedAsync(name);
        Assert.Throws<ObjectDisposedException>(() => sockets.Open(MessageSocketKind.Pull, new MessageSocketOptions()));
    }

    [Fact]
    public async Task A_socket_with_room_for_one_message_resumes_reading_after_each_receive()
    {
        const int Messages = 200;
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        await using var sockets = new NetMqSockets();
        IMessageSocket pull = sockets.Open(MessageSocketKind.Pull, new MessageSocketOptions { ReceiveHighWaterMark = 1 });
        IMessageSocket push = sockets.Open(MessageSocketKind.Push, new MessageSocketOptions());
        await push.ConnectAsync(await pull.BindAsync(new NetworkAddress("127.0.0.1", 0), cancellation), cancellation);
        for (int i = 0; i < Messages; i++)
        {
            await push.SendAsync(new Message(new[] { (byte)i }), cancellation);
        }

        for (int i = 0; i < Messages; i++)
        {
            Message received = await pull.ReceiveAsync(cancellation);
            Assert.Equal([(byte)i], received[0].ToArray());
        }
    }

    [Fact]
    [LinuxOnly("threads are counted through /proc")]
    public async Task The_owner_thread_starts_with_the_first_socket()
    {
        string name = UniqueThreadName();
        var unused = new NetMqSockets(name);
        Assert.Equal(0, ThreadsNamed(name));
        await unused.DisposeAsync();
        Assert.Equal(0, ThreadsNamed(name));

        await using var used = new NetMqSockets(name);
        IMessageSocket pull = used.Open(MessageSocketKind.Pull, new MessageSocketOptions());
        await pull.BindAsync(new NetworkAddress("127.0.0.1", 0), TestContext.Current.CancellationToken);
        Assert.Equal(1, ThreadsNamed(name));
    }

    // Linux truncates thread names to 15 characters.
    private static string UniqueThreadName() => $"zmq-{Guid.NewGuid():N}"[..15];

    // The kernel lists a thread for a moment after its code has ended, and sends no event when it removes the entry.
    private static async Task WaitUntilUnlistedAsync(string name)
    {
        while (ThreadsNamed(name) > 0)
        {
            await Task.Delay(1, TestContext.Current.CancellationToken);
        }
    }

    private static int ThreadsNamed(string name) =>
        Directory.GetDirectories("/proc/self/task").Count(task => NameOf(task) == name);

    private static string NameOf(string task)
    {
        try
        {
            return File.ReadAllText(Path.Combine(task, "comm")).Trim();
        }
        catch (IOException)
        {
            // The thread has exited in the meantime.
            return string.Empty;
        }
    }
}
