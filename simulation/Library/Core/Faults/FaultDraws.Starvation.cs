using System.Collections.Immutable;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <content>Draws <see cref="MachineFaultKind.Starve"/>, which needs a wider range of durations than other faults.</content>
public sealed partial class FaultDraws
{
    private const int TaskKindsMax = 1_000;

    /// <summary>From a preempted thread to a stall that exceeds the usual timeouts.</summary>
    private static readonly ImmutableArray<int> StarvationMillisecondsMax = [4, 100, 1_000, 4_000, 8_000, 8_000, 16_000, 64_000];

    /// <summary>A script has no event, so it mostly selects work that recurs.</summary>
    private static readonly ImmutableArray<StarvationTarget> ScriptedTargets =
    [
        StarvationTarget.Kind, StarvationTarget.Kind, StarvationTarget.Scope, StarvationTarget.Operation, StarvationTarget.Reads,
        StarvationTarget.NextRead, StarvationTarget.NextRead, StarvationTarget.NextRead, StarvationTarget.NextRead,
    ];

    private static readonly ImmutableArray<StarvationTarget> TriggeredTargets =
    [
        StarvationTarget.Task, StarvationTarget.Task, StarvationTarget.Operation, StarvationTarget.Operation, StarvationTarget.Kind,
        StarvationTarget.Scope, StarvationTarget.NextRead,
    ];

    /// <summary>
    /// Draws starvations at events, probes or rare sites, in a quarter of the runs under swarm. They hold the task that caused the event in
    /// the middle of its procedure, or let another task lag while the procedure continues.
    /// </summary>
    /// <param name="during">How long faults are injected.</param>
    /// <param name="probes">Probes that trigger faults, in addition to machine, network and disk events.</param>
    public IReadOnlyList<TriggeredFault<MachineFaultKind>> OfStarvationAtEvents(TimeSpan during, IReadOnlyList<string> probes)
    {
        ArgumentNullException.ThrowIfNull(probes);
        if (profile == Profiles.Swarm && draw("starve-at.enabled", 4) != 1)
        {
            return [];
        }

        var named = new FaultDraws(profile == Profiles.Lite ? profile : Profiles.Brutal, (name, bound) => draw($"starve-at.{name}", bound));
        MachineFaultKind[] kinds = [MachineFaultKind.Starve];
        IReadOnlyList<TriggeredFault<MachineFaultKind>> triggers =
            draw("starve-at.rare-sites", 2) == 1 ? named.AtRareSites(during, kinds, kinds) : named.AtEvents(during, probes, kinds);

        // Dozens of long starvations would leave nothing running, so one scale limits the whole run.
        int millisecondsMax = named.Pick("scale", StarvationMillisecondsMax);
        return
        [
            .. triggers.Select(fault => fault with
            {
                Argument = named.Amount("task", named.Pick("target", TriggeredTargets)),
                Duration = TimeSpan.FromMilliseconds(1 + draw("starve-at.duration", millisecondsMax)),
            }),
        ];
    }

    /// <summary>Draws a script of starvations, in a third of the runs under swarm.</summary>
    internal List<MachineFault> OfStarvation(TimeSpan during, int machines)
    {
        var script = new List<MachineFault>();
        if (profile == Profiles.Swarm && draw("starve.enabled", 3) != 1)
        {
            return script;
        }

        int pauseMax = profile == Profiles.Lite ? 8_000 : 1_500;
        for (double at = draw("starve.first", 2_000); at < during.TotalMilliseconds; at += 1 + draw("starve.pause", pauseMax))
        {
            int milliseconds = 1 + draw("starve.duration", Pick("starve.scale", StarvationMillisecondsMax));
            script.Add(new MachineFault(
                TimeSpan.FromMilliseconds(at),
                MachineFaultKind.Starve,
                draw("starve.machine", machines),
                OfStarvedWork(),
                TimeSpan.FromMilliseconds(milliseconds)));
            at += Math.Min(milliseconds / 2, pauseMax);
        }

        return script;
    }

    /// <summary>Draws the amount of a scripted starvation.</summary>
    internal int OfStarvedWork() => Amount("starve.task", Pick("starve.target", ScriptedTargets));

    private int Amount(string name, StarvationTarget target) =>
        (int)target + (Enum.GetValues<StarvationTarget>().Length * draw(name, TaskKindsMax));
}
