using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Draws the kinds and times of a machine's recurring faults during the run.</summary>
/// <param name="machine">The machine.</param>
/// <param name="site">Names the choices. Recordings depend on it.</param>
internal sealed class RandomMachineFaults(Machine machine, string site)
{
    public static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(10);

    /// <summary>A client that retries for a few seconds outlasts it.</summary>
    public static readonly TimeSpan DurationMax = TimeSpan.FromSeconds(3);

    /// <summary>The ways in which a machine fails. Seeds depend on their order.</summary>
    public static IReadOnlyList<MachineFaultKind> Kinds { get; } =
    [
        MachineFaultKind.Crash, MachineFaultKind.PowerLoss, MachineFaultKind.Stop, MachineFaultKind.Pause, MachineFaultKind.CutOff,
    ];

    public MachineFaultKind DrawKind() => Kinds[(int)Choose(site, (uint)Kinds.Count)];

    public TimeSpan DrawTime(TimeSpan max) =>
        TimeSpan.FromMilliseconds(1 + Choose($"{site}.time", (uint)Math.Max(1, max.TotalMilliseconds)));

    private uint Choose(string name, uint bound) => machine.World.Choose(machine.World.Site(name), machine, bound);
}
