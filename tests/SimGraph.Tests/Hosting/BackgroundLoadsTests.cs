using SimGraph.Hosting.Guest.Runtime.Threads;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class BackgroundLoadsTests
{
    private readonly BackgroundLoads _loads = new();
    private int _attempts;

    [Fact]
    public void A_lock_is_awaited_while_a_load_is_in_progress() =>
        Assert.True(_loads.Run(() => _loads.TryAcquire(() => ++_attempts == 3)));

    [Fact]
    public void An_attempt_is_repeated_if_a_whole_load_has_happened_during_it() =>
        Assert.True(_loads.TryAcquire(() => ++_attempts == 2 || _loads.Run(static () => false)));

    [Fact]
    public void A_lock_is_left_to_the_simulator_after_loads_have_ended_or_failed()
    {
        _loads.Run(static () => true);
        Assert.Throws<BadImageFormatException>(() => _loads.Run<bool>(static () => throw new BadImageFormatException()));

        Assert.False(_loads.TryAcquire(() => ++_attempts == 2));
    }
}
