using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Running;

/// <summary>Makes the clocks of a machine drift, and its wall clock jump in both directions.</summary>
internal static class ClockFaults
{
    private const uint DriftPartsPerMillionMax = 10_000;
    private const uint JumpMillisecondsMax = 60_000;
    private const uint FirstPauseMillisecondsMax = 2_000;

    // Jumps must end, or a deadlocked run would never be idle. Pauses double, so short and long runs both get some.
    private const int Jumps = 10;

    /// <summary>Sets the rate and offset that the machine boots with.</summary>
    public static void Skew(Machine machine)
    {
        machine.Clock.SetDrift(machine, DrawSigned(machine, "hosted.clock.drift", DriftPartsPerMillionMax));
        Jump(machine);
    }

    public static async Task JumpAsync(Machine machine, TimeProvider clock, CancellationToken cancellationToken)
    {
        for (int i = 0; i < Jumps; i++)
        {
            uint pause = machine.World.Choose(machine.World.Site("hosted.clock.pause"), machine, FirstPauseMillisecondsMax << i);
            await clock.DelayAsync(TimeSpan.FromMilliseconds(pause + 1), cancellationToken);
            Jump(machine);
        }
    }

    private static void Jump(Machine machine) =>
        machine.Clock.Jump(machine, TimeSpan.FromMilliseconds(DrawSigned(machine, "hosted.clock.jump", JumpMillisecondsMax)));

    private static int DrawSigned(Machine machine, string site, uint max) =>
        (int)machine.World.Choose(machine.World.Site(site), machine, (2 * max) + 1) - (int)max;
}
