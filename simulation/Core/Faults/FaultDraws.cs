using System.Collections.Immutable;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Draws which kinds of faults a run has at all, and how often each comes, for a profile (swarm testing: Groce and others, ISSTA 2012).
/// Every draw is keyed by its own name, so a new kind of fault shifts no other.
/// </summary>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
/// <param name="draw">Answers a named draw with a number from 0 to below the bound.</param>
public sealed class FaultDraws(string profile, Func<string, int, int> draw)
{
    private const int SiteFaultsMin = 8;
    private const int SiteMillisecondsMax = 1_000;

    private static readonly ImmutableArray<string> Events =
        ["boot", "stop", "listen", "connect", "connected", "send", "deliver", "close", "reset", "file", "write", "read", "flush"];

    /// <summary>The kinds that <see cref="OfMachines"/> draws: those that have an effect at any time.</summary>
    public static IReadOnlyList<MachineFaultKind> ScriptKinds { get; } =
        [.. Enum.GetValues<MachineFaultKind>().Where(static kind => kind < MachineFaultKind.FailedDiskCall)];

    /// <summary>Whether a run has a kind of fault: half of them under swarm, all under brutal and lite.</summary>
    public bool Enabled(string kind) => profile is Profiles.Brutal or Profiles.Lite || draw($"enabled.{kind}", 2) == 0;

    /// <summary>Parts per million of a kind of fault, 0 if the run has none of it.</summary>
    public int Rate(string kind, int most)
    {
        if (!Enabled(kind))
        {
            return 0;
        }

        return profile switch { Profiles.Brutal => most, Profiles.Lite => most / 50,
            _ => 1 + draw($"rate.{kind}", most >> draw($"rate-scale.{kind}", 6)) };
    }

    /// <summary>The faults of the network, all kinds of them.</summary>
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

    /// <summary>The failures of a cluster's disks: those which a node must survive, or die of without harm.</summary>
    public DiskFaultOptions OfClusterDisk() => DiskFaultOptions.None with
    {
        FailedFlushPartsPerMillion = Rate("disk.failed-flush", 1_000),
        WriteErrorPartsPerMillion = Rate("disk.write-error", 1_000),
        ReadErrorPartsPerMillion = Rate("disk.read-error", 10_000),
        StallPartsPerMillion = Rate("disk.stall", 5_000),
    };

    /// <summary>Faults at events, in half of the runs under swarm. A run has few kinds of events and faults, and repeats them.</summary>
    /// <param name="during">How long faults go on.</param>
    /// <param name="probes">Probes that trigger faults, beside the events of machines, network and disk.</param>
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
    /// Faults at <see cref="EventTriggers.RareSite">rare sites</see>. They interrupt procedures that take milliseconds, without a list of
    /// those. Half of the runs have one kind at disk calls, and half have one at other sites. Each fault lasts a second at most.
    /// </summary>
    /// <param name="during">How long faults go on.</param>
    /// <param name="atDiskCalls">The faults to choose from where a disk call begins.</param>
    /// <param name="elsewhere">Those for probes and calls of the network.</param>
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

            // What a run does before this time is not rare afterwards. Mostly that is the start of its programs.
            int fromMax = (int)during.TotalMilliseconds >> (2 + draw($"{name}.from-scale", 4));
            TimeSpan from = TimeSpan.FromMilliseconds(draw($"{name}.from", 1 + fromMax));
            TKind kind = kinds[draw($"{name}.kind", kinds.Count)];

            // After a long absence, a node often begins the interrupted procedure again, which hides what the fault has left.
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

    /// <summary>A script of faults of machines and links.</summary>
    public IReadOnlyList<MachineFault> OfMachines(TimeSpan during, int machines)
    {
        var kinds = ScriptKinds.Where(kind => Enabled($"script.{kind}")).ToList();
        var script = new List<MachineFault>();
        if (kinds.Count == 0)
        {
            return script;
        }

        int pauseMax = profile switch { Profiles.Lite => 8_000, Profiles.Brutal => 1_500, _ => 500 + draw("script.pause-max", 5_000) };
        int durationMax = 100 + draw("script.duration-max", 15_000);
        double at = 200 + draw("script.first", 2_000);
        while (at < during.TotalMilliseconds)
        {
            script.Add(new MachineFault(
                TimeSpan.FromMilliseconds(at),
                kinds[draw("script.kind", kinds.Count)],
                draw("script.machine", machines),
                draw("script.other", machines),
                TimeSpan.FromMilliseconds(draw("script.duration", durationMax))));
            at += 1 + draw("script.pause", pauseMax);
        }

        return script;
    }
}
