using SimGraph.Runtime.Time;
using SimGraph.Tests.Conformance;
using SimGraph.Tests.Storage.Audit;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class DelayWaitTests
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(false, true, TaskStatus.RanToCompletion)]
    [InlineData(true, true, TaskStatus.Canceled)]
    [InlineData(true, false, TaskStatus.RanToCompletion)]
    public void The_timer_is_disposed_before_the_waiter_can_continue(bool cancels, bool throws, TaskStatus expected)
    {
        var time = new ManualClock();
        var clock = new CountingClock(time);
        using var cancellation = new CancellationTokenSource();
        Task delay = new DelayWait(clock, Delay, throws, cancellation.Token).Task;
        bool? wasCompletedAtDisposal = null;
        clock.OnDispose = () => wasCompletedAtDisposal = delay.IsCompleted;

        if (cancels)
        {
            cancellation.Cancel();
        }
        else
        {
            time.Pass(Delay);
        }

        Assert.False(wasCompletedAtDisposal);
        Assert.Equal((expected, 0), (delay.Status, clock.Live));
    }
}
