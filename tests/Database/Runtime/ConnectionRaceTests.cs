using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class ConnectionRaceTests
{
    [Fact]
    public async Task A_cancellation_that_ends_all_attempts_between_two_waits_is_reported_as_a_cancellation()
    {
        using var caller = new CancellationTokenSource();
        var clock = new ExpiredClock(cancelsWithTimer: 2, caller);

        ValueTask<IConnection> race =
            ConnectionRace.ConnectAsync(new TwoHosts(), clock, new NetworkAddress("service", 1), HangAsync, caller.Token);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(race.AsTask);
    }

    private static ValueTask<IConnection> HangAsync(string host, CancellationToken cancellationToken)
    {
        var never = new TaskCompletionSource<IConnection>();
        cancellationToken.Register(() => never.SetCanceled(cancellationToken));
        return new ValueTask<IConnection>(never.Task);
    }

    private sealed class TwoHosts : INameResolver
    {
        public ValueTask<IReadOnlyList<string>> ResolveAsync(string name, CancellationToken cancellationToken) => new(["a", "b"]);
    }

    /// <summary>Its timers fire at once. The disposal of one of them stands for the moment at which another thread cancels.</summary>
    private sealed class ExpiredClock(int cancelsWithTimer, CancellationTokenSource caller) : TimeProvider
    {
        private int _timers;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            callback(state);
            return new FiredTimer(++_timers == cancelsWithTimer ? caller.Cancel : null);
        }
    }

    private sealed class FiredTimer(Action? onDisposal) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => false;

        public void Dispose() => onDisposal?.Invoke();

        public ValueTask DisposeAsync() => throw new NotSupportedException();
    }
}
