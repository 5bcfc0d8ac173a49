using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Repeatedly injects faults into one machine, which restarts from its disk. The run's choices decide the kind and time of each fault.
/// </summary>
internal sealed class RandomMachineFaults
{
    private const uint UptimeMillisecondsMax = 10_000;
    private const uint DowntimeMillisecondsMax = 3_000;
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    private readonly Machine _machine;
    private readonly TimeProvider _clock;
    private readonly MachineFaultPlayer _player;
    private readonly ChoiceSite _kind;
    private readonly ChoiceSite _time;

    /// <param name="machine">The machine, which must already be booted.</param>
    /// <param name="clock">A clock that faults do not affect.</param>
    public RandomMachineFaults(Machine machine, TimeProvider clock)
    {
        _machine = machine;
        _clock = clock;
        _player = new MachineFaultPlayer(machine.World, clock, [machine], StopTimeout, static ended => ended.Restart());
        _kind = machine.World.Site("machine.fault");
        _time = machine.World.Site("machine.fault.time");
    }

    /// <summary>The ways in which a machine fails. Seeds depend on their order.</summary>
    public static IReadOnlyList<MachineFaultKind> Kinds { get; } =
    [
        MachineFaultKind.Crash, MachineFaultKind.PowerLoss, MachineFaultKind.Stop, MachineFaultKind.Pause, MachineFaultKind.CutOff,
    ];

    /// <summary>Runs until cancelled. A machine that is off at that moment stays off.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await _clock.DelayAsync(DrawTime(UptimeMillisecondsMax), cancellationToken);
            MachineFaultKind kind = Kinds[(int)_machine.World.Choose(_kind, _machine, (uint)Kinds.Count)];
            await _player.PlayAsync(new(kind, _machine, _machine, DrawTime(DowntimeMillisecondsMax)), cancellationToken);
        }
    }

    private TimeSpan DrawTime(uint longestMilliseconds) =>
        TimeSpan.FromMilliseconds(1 + _machine.World.Choose(_time, _machine, longestMilliseconds));
}
