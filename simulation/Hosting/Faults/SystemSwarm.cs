// A run has few faults, so that its failures shrink quickly. Without a fault time, the length of the workload is unknown, so faults wait
// for the nth event of a service: each factor of eight in that length adds one to three faults.

using SimGraph.Hosting.Running;
using SimGraph.Hosting.Systems;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;
using static SimGraph.Hosting.Linux.Faults.ConnectionTurns;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Faults;

/// <summary>Draws the faults of a run of a <see cref="HostedSystem"/>, in every profile.</summary>
/// <param name="plan">A plan with a system.</param>
/// <param name="choices">The choices of the run.</param>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
internal sealed class SystemSwarm(HostedPlan plan, PlanChoices choices, string profile)
{
    private const int RunsPerQuietRun = 8;
    private const int MutePartsPerMillionMax = 20_000;
    private const int Bands = 5;
    private const int OctavesPerBand = 3;
    private const int UpgradeEventsMax = 32;
    private const int UpgradePauseMillisecondsMin = 500;
    private const int UpgradePauseMillisecondsMax = 60_000;
    private const int FaultSecondsPerBand = 4;

    private static readonly TimeSpan DefaultOutageMax = TimeSpan.FromMinutes(2);

    // The weights favor the faults that protocols between services get wrong most often.
    private static readonly Family[] Families =
    [
        new("lost-answers", 4, [LoseInFlight]),
        new("ends", 6, [Crash, PowerLoss, Stop, PowerLossOfAll, Wipe, StartTwice]),
        new("links", 4, [Partition, OneWayCut, Split, CutOff, CutFromPeers, Clog, Slow, ResetConnections]),
        new("pauses", 1, [Pause, Suspend, OutputStall]),
        new("names", 1, [DnsFailure, DnsStall, DeadAddress]),
        new("disks", 3, [DiskStall, DiskFull, ReadError, WriteError, FailedFlush, FailingDevice, StorageOutage, StatError]),
        new("clocks", 1, [ClockJump, ClockDrift]),
    ];

    private readonly HostedSystem _system = plan.System;
    private readonly FaultDraws _draws = new(profile, choices.Draw);

    // Jobs that end before the workload begins, or begin after it, never meet a random fault.
    private readonly HostedService[] _services =
    [
        .. plan.System.Services.Where(service => !service.StartsOnDemand && service.Name != plan.System.Check
            && (service.Name == plan.System.Workload || !plan.System.Services.Any(other => other.Name != plan.System.Check
                && SystemPlan.AwaitsCompletion(other, service)))),
    ];

    /// <summary>Returns the plan with drawn rates and additional faults.</summary>
    public HostedPlan Draw()
    {
        IReadOnlyList<HostedFault> given = plan.Faults;
        if (_system.Rules.HasShortFaults)
        {
            return profile == Profiles.Swarm ? new FaultSwarm(choices).AddTo(plan) : plan with
            {
                Faults = [.. given, .. plan.Unreliable.Select(static machine => HostedFault.Recurring(machine))],
                HasClockFaults = profile == Profiles.Brutal,
                Network = profile == Profiles.Performance ? NetworkFaultOptions.None : DrawRates(),
            };
        }

        if (profile == Profiles.Performance || _system.RandomFaults is [])
        {
            return plan with { Network = NetworkFaultOptions.None, Faults = given };
        }

        bool isQuiet = profile == Profiles.Swarm && choices.Draw("faults", RunsPerQuietRun) == 0;
        return plan with
        {
            Network = isQuiet ? NetworkFaultOptions.None : DrawRates(),
            Faults = [.. given, .. DrawUpgrades(), .. isQuiet ? [] : DrawFaults()],
            PowerLoss = _system.PowerLoss ?? (profile == Profiles.Swarm ? PowerLossPolicy.KeepsFirstSector : plan.PowerLoss),
        };
    }

    // Ordinary care does not withstand these: they need replication, file locks, or a connect to several addresses at once.
    // FileStream does not even report a failed flush.
    private static bool IsOptIn(MachineFaultKind kind) =>
        kind is Wipe or StartTwice or OutputStall or DeadAddress or StatError or FailedFlush or FailingDevice or StorageOutage;

    private static string[] EventsOf(MachineFaultKind kind) => kind switch
    {
        LoseInFlight => [Answer],
        Crash => ["flush", "flush", Message, "deliver"],
        PowerLoss or PowerLossOfAll => ["write", "flush", Message],
        DnsFailure or DnsStall or DeadAddress => [Message, "close"],
        _ when kind == DiskStall || FaultKinds.IsDiskError(kind) => ["write", "flush"],
        _ => [Message, Message, "deliver"],
    };

    private bool IsAllowed(MachineFaultKind kind) => _system.RandomFaults?.Contains(kind) ?? !IsOptIn(kind);

    private HostedService[] TargetsOf(MachineFaultKind kind) => !IsAllowed(kind) ? [] : Array.FindAll(_services, service =>
        FaultKinds.IsOfNetwork(kind) ? _services.Sum(static any => any.Replicas) > 1 && (kind != LoseInFlight || !IsWorkload(service))
        : !IsWorkload(service) && plan.Unreliable.Intersect(SystemPlan.MachinesOf(service)).Any()

            // A correct program may exit when its disk fails, so by default only services that restart have disk errors.
            && (!FaultKinds.IsDiskError(kind) || service.Restart != RestartPolicy.Never || _system.RandomFaults is not null));

    private bool IsWorkload(HostedService service) => service.Name == _system.Workload;

    /// <summary>Draws the faults that strike single connections by chance. Each belongs to the kind that has a similar effect.</summary>
    private NetworkFaultOptions DrawRates()
    {
        NetworkFaultOptions rates = profile switch
        {
            Profiles.Lite => NetworkFaultOptions.Lite,
            Profiles.Brutal => NetworkFaultOptions.Brutal,
            _ when !_draws.Enabled("rates") => NetworkFaultOptions.None,
            _ => _draws.OfNetwork() with { MutePartsPerMillion = _draws.Rate("network.mute", MutePartsPerMillionMax) },
        };
        rates = IsAllowed(ResetConnections) ? rates
            : rates with { ConnectRefusedPartsPerMillion = 0, ResetPartsPerMillion = 0, HalfOpenPartsPerMillion = 0 };
        rates = IsAllowed(Partition) ? rates
            : rates with { ConnectHangPartsPerMillion = 0, SilencePartsPerMillion = 0, MutePartsPerMillion = 0 };
        rates = IsAllowed(Clog) ? rates : rates with { StallPartsPerMillion = 0, ClogPartsPerMillion = 0 };
        return IsAllowed(Slow) ? rates : rates with { SlowLinkPartsPerMillion = 0 };
    }

    // An upgrade begins early, so that even a short workload meets both versions.
    private IEnumerable<HostedFault> DrawUpgrades()
    {
        string[] scripted = [.. _system.Scripts.SelectMany(static script => script.Steps)
            .Where(static step => step.Action == StepAction.Upgrade).SelectMany(static step => step.Targets)];
        foreach (HostedService service in _services.Where(service => service.Upgrade is not null && IsAllowed(Upgrade)))
        {
            if (!scripted.Intersect([service.Name, .. SystemPlan.MachinesOf(service)]).Any() && choices.Draw("upgrade", 8) > 0)
            {
                int pause = Spread("upgrade.pause", UpgradePauseMillisecondsMin, UpgradePauseMillisecondsMax);
                var upgrade = new HostedFault(Upgrade, service.Name, TimeSpan.FromMilliseconds(pause));
                yield return _system.FaultTime is { } time
                    ? upgrade with { From = DrawMoment(time / 2), Duration = upgrade.Duration < time / 4 ? upgrade.Duration : time / 4 }
                    : upgrade with { Event = "send", Skip = Spread("upgrade.skip", 1, UpgradeEventsMax) - 1 };
            }
        }
    }

    private List<HostedFault> DrawFaults()
    {
        Family[] possible =
        [
            .. Families.Select(family => family with { Kinds = Array.FindAll(family.Kinds, kind => TargetsOf(kind) is not []) })
                .Where(static family => family.Kinds is not []),
        ];
        if (possible is [])
        {
            return [];
        }

        MachineFaultKind[][] weighted = [.. Subset("family", possible, static family => family.Name).SelectMany(family =>
            Enumerable.Repeat(Subset("kind", family.Kinds, FaultKinds.NameOf), family.Weight))];
        int perBand = profile switch { Profiles.Lite => 1, Profiles.Brutal => 4, _ => 1 + choices.Draw("fault.density", 3) };
        int bands = _system.FaultTime is { } time ? 2 + (int.Log2(1 + (int)(time.TotalSeconds / FaultSecondsPerBand)) / 2) : Bands;

        // A retransmission hides a short outage from the programs, so half of the runs have only longer ones.
        int longest = (int)Math.Clamp((_system.OutageMax ?? DefaultOutageMax).TotalMilliseconds, 1, int.MaxValue);
        int shortest = choices.Draw("fault.outage-scale", 2) == 0 ? 1 : Math.Min(100, longest);
        return
        [
            .. Enumerable.Range(0, bands * perBand).Select(number =>
            {
                MachineFaultKind kind = Pick("fault.kind", Pick("fault.family", weighted));
                int milliseconds = FaultKinds.IsInstant(kind) ? 0 : Spread("fault.duration", shortest, longest);
                return DrawFault(kind, TimeSpan.FromMilliseconds(milliseconds), number / perBand);
            }).OrderBy(static fault => fault.From),
        ];
    }

    private HostedFault DrawFault(MachineFaultKind kind, TimeSpan duration, int band)
    {
        HostedService service = Pick("fault.service", TargetsOf(kind));
        var fault = new HostedFault(kind, service.Name, duration)
        {
            Amount = DrawAmount(kind),
            Event = Pick("fault.event", EventsOf(kind)),
        };
        string[] machines = [.. _services.SelectMany(SystemPlan.MachinesOf)];
        string replica = Pick("fault.replica", SystemPlan.MachinesOf(service).ToArray());
        string[] others = Array.FindAll(machines, name => name != replica);
        if (kind == Split)
        {
            string outside = Pick("fault.other", others);
            string[] group = Array.FindAll(machines, name => name == replica || (name != outside && choices.Draw("fault.side", 2) == 0));
            fault = fault with { Machine = string.Join(HostedFault.Separator, group) };
        }
        else if (FaultKinds.HasOtherSide(kind))
        {
            fault = fault with { Machine = replica, Other = Pick("fault.other", others) };
        }

        if (_system.FaultTime is not { } time)
        {
            int first = 1 << (band * OctavesPerBand);
            return fault with { Skip = Spread("fault.skip", first, (first << OctavesPerBand) - 1) - 1 };
        }

        // An event may never occur, so only the faults that depend on their exact moment wait for one.
        bool isAimed = kind == LoseInFlight || (kind is Crash or PowerLoss && choices.Draw("fault.aimed", 2) == 0);
        return fault with
        {
            Machine = kind == Split || isAimed ? fault.Machine : replica,
            From = DrawMoment(time),
            Event = isAimed ? fault.Event : null,
        };
    }

    private int DrawAmount(MachineFaultKind kind) => kind switch
    {
        ClockJump => Spread("fault.amount", 100, 60_000) * Pick<int>("fault.sign", [1, -1]),
        ClockDrift => Spread("fault.amount", 100, 10_000) * Pick<int>("fault.sign", [1, -1]),
        Clog => Spread("fault.amount", 10, 2_000),
        _ => 0,
    };

    private TimeSpan DrawMoment(TimeSpan within) =>
        TimeSpan.FromMilliseconds(choices.Draw("fault.at", (int)Math.Clamp(within.TotalMilliseconds, 1, int.MaxValue)));

    /// <summary>Draws a number from a range, evenly over its octaves. Integer arithmetic gives the same result on every computer.</summary>
    private int Spread(string name, int min, int max)
    {
        long low = (long)min << choices.Draw($"{name}.octave", 1 + int.Log2(Math.Max(1, (max - 1) / min)));
        return (int)low + choices.Draw(name, (int)(Math.Min(2 * low, max + 1L) - low));
    }

    /// <summary>Returns half of the items in the profile <c>swarm</c>, but at least one.</summary>
    private T[] Subset<T>(string name, T[] items, Func<T, string> nameOf) =>
        Array.FindAll(items, item => _draws.Enabled($"{name}.{nameOf(item)}")) is [_, ..] enabled ? enabled : [Pick(name, items)];

    private T Pick<T>(string name, T[] items) => items[choices.Draw(name, items.Length)];

    private sealed record Family(string Name, int Weight, MachineFaultKind[] Kinds);
}
