using SimGraph.Replication.Discovery;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class OutboxTests
{
    private static readonly DiscoveryRequest Frame = new(1, "c", 0, WantsList: false, null);

    private readonly Outbox _outbox = new(bytesMax: 1000);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_failed_write_ends_the_sender_regardless_of_which_call_started_it(bool isAddedFirst)
    {
        Assert.True(!isAddedFirst || _outbox.TryAdd(Frame));
        Task sending = _outbox.SendAllAsync(new BrokenConnection(), TestContext.Current.CancellationToken);
        Assert.True(isAddedFirst || _outbox.TryAdd(Frame));
        await Assert.ThrowsAsync<NetworkException>(() => sending);
    }

    [Fact]
    public async Task An_idle_sender_ends_with_its_token()
    {
        using var stop = new CancellationTokenSource();
        Task sending = _outbox.SendAllAsync(new BrokenConnection(), stop.Token);
        await stop.CancelAsync();

        // Ends the sender without an exception if it has not seen the token.
        _outbox.Close();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => sending);
    }

    private sealed class BrokenConnection : ILentConnection
    {
        public ValueTask BeginWriteAsync(FrameWriter frames) => ValueTask.FromException(new NetworkException(NetworkError.Reset, "reset"));

        public void EndWrite() => Assert.Fail("a write that has failed does not end");
    }
}
