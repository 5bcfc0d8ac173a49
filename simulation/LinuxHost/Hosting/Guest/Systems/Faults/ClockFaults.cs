using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems.Faults;

/// <summary>Makes the clocks of a machine drift, and its wall clock jump in both directions.</summary>
internal sealed class ClockFaults(Machine machine, FaultPlayer player)
{
    private const uint DriftPartsPerMillionMax = 10_000;
    private const uint JumpMillisecondsMax = 60_000;
    private const uint FirstPauseMillisecondsMax = 2_000;

    // Jumps must end, or a deadlocked run would never be idle. Pauses double, so short and long runs both get some.
    private const int Jumps = 10;

    /// <summary>Sets the rate and offset that the machine boots with.</summary>
    public async Task SkewAsync()
    {
        await InjectAsync(MachineFaultKind.ClockDrift, "hosted.clock.drift", DriftPartsPerMillionMax);
        await JumpOnceAsync();
    }

    public async Task JumpAsync(TimeProvider clock, CancellationToken cancellationToken)
    {
        for (int i = 0; i < Jumps && !cancellationToken.IsCancellationRequested; i++)
        {
            var pause = TimeSpan.FromMilliseconds(1 + Choose("hosted.clock.pause", FirstPauseMillisecondsMax << i));
            await new FaultTrigger([machine]) { From = pause }.PlayAsync(clock, _ => JumpOnceAsync(), cancellationToken);
        }
    }

    private Task JumpOnceAsync() => InjectAsync(MachineFaultKind.ClockJump, "hosted.clock.jump", JumpMillisecondsMax);

    private Task InjectAsync(MachineFaultKind kind, string site, uint amountMax) => player.PlayAsync(
        new Fault(kind, [machine], Duration: null) { Amount = Choose(site, (2 * amountMax) + 1) - (int)amountMax, IsDetached = true },
        CancellationToken.None);

    private int Choose(string site, uint bound) => (int)machine.World.Choose(machine.World.Site(site), machine, bound);
}
