// Without a fault time, the length of the workload is unknown. So faults wait for the nth event of a service, and n is spread evenly over
// the orders of magnitude.
//
// A rate per message would either miss a short run or overwhelm a long one, and a fault at a random time rarely falls between a flush and
// the next send. Measuring the workload first would double the cost of a seed, and faults change its length. Rates that decay during a run
// could be neither shrunk one fault at a time nor scripted. The price is that most faults of a plan never occur in a short run.
//
// In the profile swarm, one seed in eight has no faults apart from an upgrade, and each other seed draws from a subset of the kinds. The
// profiles lite and brutal draw from all kinds, and performance has no random faults and no upgrade. The durations of faults are
// log-uniform from one millisecond up.
//
// Seven seeds in eight upgrade a service, within its first 32 sends, or within the first half of the fault time.

using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;
using static SimGraph.Posix.Faults.ConnectionTurns;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>Draws the faults of a run of a <see cref="HostedSystem"/>, in every profile.</summary>
/// <param name="plan">A plan with a system.</param>
/// <param name="choices">The choices of the run.</param>
/// <param name="profile">One of <see cref="Profiles"/>.</param>
internal sealed class SystemSwarm(HostedPlan plan, PlanChoices choices, string profile)
{
    private const int RunsPerQuietRun = 8;
    private const int MutePartsPerMillionMax = 20_000;
    private const int UpgradeEventsMax = 32;
    private const int UpgradePauseMillisecondsMin = 500;
    private const int UpgradePauseMillisecondsMax = 60_000;
    private const int FaultSecondsPerBand = 4;

    private readonly SwarmTable _table = plan.System.Rules.HasShortFaults ? SwarmTable.OfShortFaults : SwarmTable.OfServices;
    private readonly HostedSystem _system = plan.System;
    private readonly FaultDraws _draws = new(profile, choices.Draw);

    // Jobs that end before the workload begins, or begin after it, never meet a random fault.
    private readonly HostedService[] _services =
    [
        .. plan.System.Services.Where(service => !service.StartsOnDemand && service.Name != plan.System.Check
            && (service.Name == plan.System.Workload || !plan.System.Services.Any(other => other.Name != plan.System.Check
                && SystemPlan.AwaitsCompletion(other, service)))),
    ];

    /// <summary>Returns the plan, if a campaign can have the faults that it asks for. Recorded runs are not checked.</summary>
    /// <exception cref="UsageException">A listed kind can strike no service, or no unreliable service can fail.</exception>
    public static HostedPlan Checked(HostedPlan plan)
    {
        var swarm = new SystemSwarm(plan, new PlanChoices(new SeededChoices(0)), Profiles.Swarm);
        if (plan is { Unreliable: not [], System.RandomFaults: not [] } && !swarm._services.Any(one => swarm.MayHave(one, Crash)))
        {
            throw new UsageException(
                $"no fault can strike {string.Join(", ", plan.Unreliable)}, because random faults spare the workload, the check and jobs; "
                + "list a server in 'unreliable'");
        }

        IEnumerable<string> problems = (plan.System.RandomFaults ?? []).GroupBy(swarm.NeedOf).Where(static kinds => kinds.Key is not null)
            .Select(static kinds => $"{string.Join(", ", kinds.Select(FaultKinds.NameOf))} cannot occur without {kinds.Key}");
        return string.Join("; ", problems) is [_, ..] text
            ? throw new UsageException($"faults: {text}; add one, or shorten the list") : plan;
    }

    /// <summary>Returns the plan with drawn rates and additional faults.</summary>
    public HostedPlan Draw()
    {
        IReadOnlyList<HostedFault> given = plan.Faults;
        if (_table.HasRecurringFaults && profile != Profiles.Swarm)
        {
            return plan with
            {
                Faults = [.. given, .. plan.Unreliable.Distinct().Select(static machine => HostedFault.Recurring(machine))],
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
            Faults = [.. given, .. DrawUpgrades(), .. isQuiet ? [] : DrawFaults().Concat(DrawRecurring())],

            // Power losses are aimed at writes, so they would fail every program that appends a line, flushes it, and has no checksum.
            PowerLoss = _system.PowerLoss ?? (profile == Profiles.Swarm ? PowerLossPolicy.KeepsFirstSector : plan.PowerLoss),
        };
    }

    private static string[] EventsOf(MachineFaultKind kind) => kind switch
    {
        LoseInFlight => [Answer],
        Crash => ["flush", "flush", Message, "deliver"],
        PowerLoss or PowerLossOfAll => ["write", "flush", Message],
        DnsFailure or DnsStall or DeadAddress => [Message, "close"],
        _ when kind == DiskStall || FaultKinds.IsDiskError(kind) => ["write", "flush"],
        _ => [Message, Message, "deliver"],
    };

    /// <summary>Returns what the system lacks for a kind of fault, or null.</summary>
    private string? NeedOf(MachineFaultKind kind) => kind switch
    {
        Upgrade => _services.Any(static service => service.Upgrade is not null) ? null : "a service in 'upgrade'",
        _ when TargetsOf(kind) is not [] => null,
        _ => FaultKinds.IsOfNetwork(kind) ? "a second service" : "a service in 'unreliable'",
    };

    private bool IsAllowed(MachineFaultKind kind) => _system.RandomFaults?.Contains(kind) ?? !FaultKinds.IsOptIn(kind);

    private HostedService[] TargetsOf(MachineFaultKind kind) => IsAllowed(kind) ? Array.FindAll(_services, one => MayHave(one, kind)) : [];

    private bool MayHave(HostedService service, MachineFaultKind kind)
    {
        if (FaultKinds.IsOfNetwork(kind) && (kind != CutOff || _table.CutsOffReliable))
        {
            return _services.Sum(static any => any.Replicas) > 1 && (kind != LoseInFlight || !IsWorkload(service));
        }

        // A correct program may exit when its disk fails, so by default only services that restart have disk errors.
        bool withstands = !FaultKinds.IsDiskError(kind) || service.Restart != RestartPolicy.Never || _system.RandomFaults is not null;
        bool isSpared = IsWorkload(service) && !_system.Rules.ListsMachines;
        return withstands && !isSpared && plan.Unreliable.Intersect(SystemPlan.MachinesOf(service)).Any();
    }

    private bool IsWorkload(HostedService service) => service.Name == _system.Workload;

    /// <summary>Draws the faults that strike single connections by chance. Each belongs to the kind that has a similar effect.</summary>
    private NetworkFaultOptions DrawRates()
    {
        NetworkFaultOptions rates = profile switch
        {
            Profiles.Lite => NetworkFaultOptions.Lite,
            Profiles.Brutal => NetworkFaultOptions.Brutal,
            _ when !_table.IsDense && !_draws.Enabled("rates") => NetworkFaultOptions.None,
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
                int pause = _draws.Spread("upgrade.pause", UpgradePauseMillisecondsMin, UpgradePauseMillisecondsMax);
                var upgrade = new HostedFault(Upgrade, service.Name, TimeSpan.FromMilliseconds(pause));
                yield return _system.FaultTime is { } time
                    ? upgrade with { From = DrawMoment(time / 2), Duration = upgrade.Duration < time / 4 ? upgrade.Duration : time / 4 }
                    : upgrade with { Event = "send", Skip = _draws.Spread("upgrade.skip", 1, UpgradeEventsMax) - 1 };
            }
        }
    }

    private IEnumerable<HostedFault> DrawRecurring() => plan.Unreliable.Distinct()
        .Where(_ => _table.HasRecurringFaults && _draws.Enabled("recurring"))
        .Select(machine => HostedFault.Recurring(machine, _draws.Pick("recurring.pause-scale", [0.5, 1, 2])));

    private List<HostedFault> DrawFaults()
    {
        SwarmRow[] possible =
        [
            .. _table.Rows.Select(row => row with { Kinds = [.. row.Kinds.Where(kind => TargetsOf(kind) is not [])] })
                .Where(static row => row.Kinds is not []),
        ];
        if (possible is [])
        {
            return [];
        }

        SwarmRow[] rows = _draws.OfTable(possible);
        int density =
            profile switch { Profiles.Lite => 1, Profiles.Brutal => 4, _ => 1 + choices.Draw("fault.density", _table.DensityMax) };
        int perBand = _table.IsDense ? density * rows.Length : density;
        int bands = _system.FaultTime is { } time ? 2 + (int.Log2(1 + (int)(time.TotalSeconds / FaultSecondsPerBand)) / 2) : _table.Bands;

        // A retransmission hides a short outage from the programs, so half of the runs have only longer ones.
        int longest = (int)Math.Clamp((_system.OutageMax ?? _table.OutageMax).TotalMilliseconds, 1, int.MaxValue);
        int shortest = choices.Draw("fault.outage-scale", 2) == 0 ? 1 : Math.Min(100, longest);
        return
        [
            .. Enumerable.Range(0, bands * perBand).Select(number =>
            {
                SwarmRow row = _table.IsDense ? rows[number % rows.Length] : _draws.Pick("fault.family", rows);
                MachineFaultKind kind = _draws.Pick("fault.kind", row.Kinds);
                int milliseconds = FaultKinds.IsInstant(kind) ? 0 : _draws.Spread("fault.duration", shortest, longest);
                return DrawFault(kind, row.Events ?? EventsOf(kind), TimeSpan.FromMilliseconds(milliseconds), number / perBand);
            }).OrderBy(static fault => fault.From),
        ];
    }

    private HostedFault DrawFault(MachineFaultKind kind, IReadOnlyList<string> events, TimeSpan duration, int band)
    {
        HostedService service = _draws.Pick("fault.service", TargetsOf(kind));
        var fault = new HostedFault(kind, service.Name, duration)
        {
            Amount = DrawAmount(kind),
            Event = _draws.Pick("fault.event", events),
        };
        string[] machines = [.. _services.SelectMany(SystemPlan.MachinesOf)];
        string replica = _draws.Pick("fault.replica", SystemPlan.MachinesOf(service).ToArray());
        string[] others = Array.FindAll(machines, name => name != replica);
        if (kind == Split)
        {
            string outside = _draws.Pick("fault.other", others);
            string[] group = Array.FindAll(machines, name => name == replica || (name != outside && choices.Draw("fault.side", 2) == 0));
            fault = fault with { Machine = string.Join(HostedFault.Separator, group) };
        }
        else if (FaultKinds.HasOtherSide(kind))
        {
            fault = fault with { Machine = replica, Other = _draws.Pick("fault.other", others) };
        }

        if (_system.FaultTime is not { } time)
        {
            int first = _table.FirstOctaveEvents << (band * _table.OctavesPerBand);
            int number = _draws.Spread("fault.skip", first, (first << _table.OctavesPerBand) - 1);
            return fault with { Skip = number - _table.FirstOctaveEvents };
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
        ClockJump => _draws.Spread("fault.amount", 100, 60_000) * _draws.Pick("fault.sign", [1, -1]),
        ClockDrift => _draws.Spread("fault.amount", 100, 10_000) * _draws.Pick("fault.sign", [1, -1]),
        Clog => _draws.Spread("fault.amount", 10, 2_000),
        _ => 0,
    };

    private TimeSpan DrawMoment(TimeSpan within) =>
        TimeSpan.FromMilliseconds(choices.Draw("fault.at", (int)Math.Clamp(within.TotalMilliseconds, 1, int.MaxValue)));
}
