using System.Collections.Immutable;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Draws which kinds of faults a run has, and their rates, for a profile (swarm testing: Groce et al., ISSTA 2012). Every draw is keyed by
/// its own name, so adding a kind of fault does not shift the others.
/// </summary>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
/// <param name="draw">Returns a number in [0, bound) for a named draw.</param>
public sealed partial class FaultDraws(string profile, Func<string, int, int> draw)
{
    private const int SiteFaultsMin = 8;
    private const int SiteMillisecondsMax = 1_000;

    private static readonly ImmutableArray<string> Events =
        ["boot", "stop", "listen", "connect", "connected", "send", "deliver", "close", "reset", "file", "write", "read", "flush"];

    /// <summary>The kinds that <see cref="OfMachines"/> draws, besides <see cref="MachineFaultKind.Starve"/>.</summary>
    public static IReadOnlyList<MachineFaultKind> ScriptKinds { get; } =
        [.. Enum.GetValues<MachineFaultKind>().Where(static kind => kind < MachineFaultKind.FailedDiskCall)];

    /// <summary>Whether a run has a kind of fault: half of them under swarm, all under brutal and lite.</summary>
    public bool Enabled(string kind) => profile is Profiles.Brutal or Profiles.Lite || draw($"enabled.{kind}", 2) == 0;

    /// <summary>Draws the rate of a kind of fault, in parts per million; 0 if the kind is disabled for the run.</summary>
    public int Rate(string kind, int most)
    {
        if (!Enabled(kind))
        {
            return 0;
        }

        return profile switch { Profiles.Brutal => most, Profiles.Lite => most / 50,
            _ => 1 + draw($"rate.{kind}", most >> draw($"rate-scale.{kind}", 6)) };
    }

    /// <summary>Draws the rates of the network faults.</summary>
    public NetworkFaultOptions OfNetwork() => new()
    {
        ConnectRefusedPartsPerMillion = Rate("network.connect-refused", 200_000),
        ConnectHangPartsPerMillion = Rate("network.connect-hang", 100_000),
        StallPartsPerMillion = Rate("network.stall", 10_000),
        ResetPartsPerMillion = Rate("network.reset", 5_000),
        HalfOpenPartsPerMillion = Rate("network.half-open", 1_000),
        SilencePartsPerMillion = Rate("network.silence", 1_000),
        ClogPartsPerMillion = Rate("network.clog", 500),
        SlowLinkPartsPerMillion = Rate("network.slow-link", 500),
        PartialReadPartsPerMillion = Rate("network.partial-read", 300_000),
        SegmentationPartsPerMillion = Rate("network.segmentation", 50_000),
        RetransmitLimitMax = TimeSpan.FromSeconds(15),
    };

    /// <summary>Draws the disk faults of a cluster: those that a node must either survive or crash on safely.</summary>
    public DiskFaultOptions OfClusterDisk() => DiskFaultOptions.None with
    {
        FailedFlushPartsPerMillion = Rate("disk.failed-flush", 1_000),
        WriteErrorPartsPerMillion = Rate("disk.write-error", 1_000),
        ReadErrorPartsPerMillion = Rate("disk.read-error", 10_000),
        StallPartsPerMillion = Rate("disk.stall", 5_000),
    };

    /// <summary>
    /// Draws faults that are triggered by events, in half of the runs under swarm. A run repeats a few combinations of event and fault.
    /// </summary>
    /// <param name="during">How long faults are injected.</param>
    /// <param name="probes">Probes that trigger faults, in addition to machine, network and disk events.</param>
    /// <param name="kinds">The faults to choose from.</param>
    public IReadOnlyList<TriggeredFault<TKind>> AtEvents<TKind>(TimeSpan during, IReadOnlyList<string> probes, IReadOnlyList<TKind> kinds)
        where TKind : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(probes);
        ArgumentNullException.ThrowIfNull(kinds);
        var script = new List<TriggeredFault<TKind>>();
        for (int pairs = Enabled("triggers") ? 1 + draw("trigger.pairs", profile == Profiles.Lite ? 1 : 4) : 0; pairs > 0; pairs--)
        {
            bool isProbe = probes.Count > 0 && draw("trigger.is-probe", 2) == 1;
            string name = isProbe ? probes[draw("trigger.probe", probes.Count)] : Events[draw("trigger.event", Events.Length)];
            TKind kind = kinds[draw("trigger.kind", kinds.Count)];
            for (int left = 1 + draw("trigger.repetitions", 4); left > 0; left--)
            {
                // A probe is rare, so its first hit on any machine counts.
                script.Add(new TriggeredFault<TKind>(
                    TimeSpan.FromMilliseconds(draw("trigger.from", 1 + (int)during.TotalMilliseconds)),
                    name,
                    isProbe ? 0 : draw("trigger.skip", 8),
                    isProbe ? 0 : draw("trigger.machine", 4),
                    kind,
                    draw("trigger.argument", 100_000),
                    TimeSpan.FromMilliseconds(draw("trigger.duration", 50 << draw("trigger.duration-scale", 8)))));
            }
        }

        return [.. script.OrderBy(static fault => fault.From)];
    }

    /// <summary>
    /// Draws faults at rare sites. They interrupt procedures that last only milliseconds, without
    /// needing a list of them. Half of the runs have one kind of fault at disk calls, and half have one at other sites. Each fault lasts at
    /// most a second.
    /// </summary>
    /// <param name="during">How long faults are injected.</param>
    /// <param name="atDiskCalls">The faults to choose from at the start of a disk call.</param>
    /// <param name="elsewhere">The faults to choose from at probes and network calls.</param>
    public IReadOnlyList<TriggeredFault<TKind>> AtRareSites<TKind>(
        TimeSpan during, IReadOnlyList<TKind> atDiskCalls, IReadOnlyList<TKind> elsewhere)
        where TKind : struct, Enum
    {
        ArgumentNullException.ThrowIfNull(atDiskCalls);
        ArgumentNullException.ThrowIfNull(elsewhere);
        return [.. Draw("disk-sites", onDisk: true, atDiskCalls).Concat(Draw("sites", onDisk: false, elsewhere))
            .OrderBy(static fault => fault.From)];

        IEnumerable<TriggeredFault<TKind>> Draw(string name, bool onDisk, IReadOnlyList<TKind> kinds)
        {
            if (kinds.Count == 0 || !Enabled(name))
            {
                yield break;
            }

            // Actions before this time, mostly program startup, no longer count as rare afterwards.
            int fromMax = (int)during.TotalMilliseconds >> (2 + draw($"{name}.from-scale", 4));
            TimeSpan from = TimeSpan.FromMilliseconds(draw($"{name}.from", 1 + fromMax));
            TKind kind = kinds[draw($"{name}.kind", kinds.Count)];

            // After a long outage a node often restarts the interrupted procedure, which hides the fault's effects.
            int durationMax = SiteMillisecondsMax >> (2 * draw($"{name}.duration-scale", 3));
            for (int left = SiteFaultsMin << draw($"{name}.count", profile == Profiles.Lite ? 1 : 3); left > 0; left--)
            {
                yield return new TriggeredFault<TKind>(
                    from,
                    EventTriggers.RareSite(draw($"{name}.site", 1_000_000), onDisk),
                    Skip: 0,
                    Machine: 0,
                    kind,
                    draw($"{name}.argument", 100_000),
                    TimeSpan.FromMilliseconds(draw($"{name}.duration", durationMax)));
            }
        }
    }

    /// <summary>Draws a script of machine and link faults, and of starved tasks.</summary>
    public IReadOnlyList<MachineFault> OfMachines(TimeSpan during, int machines) =>
        [.. OfScriptKinds(during, machines).Concat(OfStarvation(during, machines)).OrderBy(static fault => fault.At)];

    private List<MachineFault> OfScriptKinds(TimeSpan during, int machines) => OfScript(
        ScriptKinds, static kind => kind.ToString(),
        new(First: 200..2_200, PauseMax: 500..5_500, DurationMax: 100..15_100) { PauseMin = 1 }, during,
        (at, kind, duration) => new MachineFault(at, kind, draw("script.machine", machines), draw("script.other", machines), duration()));
}
