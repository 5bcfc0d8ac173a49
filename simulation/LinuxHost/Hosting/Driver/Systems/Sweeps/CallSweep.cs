// A fault waits for the nth call that contains a certain text. That still identifies the same call after other faults have added retries,
// so the faults of calls that are far apart can share a run. Calls of HTTPS and HTTP/2 have only their number, and get a run each.

using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Driver.Systems.Sweeps;

/// <summary>Chooses the faults for the calls of one run, and distributes them over further runs of its seed.</summary>
internal static class CallSweep
{
    /// <summary>Up to this many calls get a run each. Faults that share a run are at least this many calls apart.</summary>
    private const int DistanceMin = 12;

    private const int FaultsPerRunMax = 16;

    private static readonly TimeSpan CrashTime = TimeSpan.FromMilliseconds(100);

    /// <summary>Returns the faults of each run, the most promising first.</summary>
    /// <param name="calls">The calls of a run without random faults.</param>
    /// <param name="plan">Its plan, which says what may fail.</param>
    /// <param name="occurrence">Selects among the calls that have one shape.</param>
    public static IEnumerable<HostedFault[]> RunsOf(IReadOnlyList<ServiceCall> calls, HostedPlan plan, int occurrence)
    {
        IReadOnlyList<MachineFaultKind>? allowed = plan.System.RandomFaults;
        ServiceCall[] distinct = Distinct(calls, occurrence);
        ILookup<CallPart, CallFault> faults = AllowedBy(allowed).ToLookup(static fault => fault.Part);

        // The server executes the request, and the client never makes its next call.
        string[] crashing = [.. plan.System.Services.Where(service => !SystemPlan.IsTest(plan.System, service))
            .SelectMany(SystemPlan.MachinesOf).Intersect(plan.Unreliable)];
        bool mayCrash = allowed?.Contains(MachineFaultKind.Crash) ?? true;
        ServiceCall[] beforeCrashes = Array.FindAll(distinct, one => mayCrash && crashing.Contains(one.Call.Client));

        // A number in a request may select an operation instead of a row. Such calls are tried only if they can share runs.
        ServiceCall[] similar = [.. calls.Except(distinct).Where(static call => call.IsUnique)];
        return
        [
            .. faults[CallPart.Answer].SelectMany(fault => AimAtDistinct(calls, fault, occurrence)),
            .. Aim(beforeCrashes, MachineFaultKind.Crash, CrashTime),
            .. faults[CallPart.Request].SelectMany(fault => AimAtDistinct(calls, fault, occurrence)),
            .. faults[CallPart.Answer].SelectMany(fault => similar.Length > 2 * DistanceMin ? Aim(similar, fault) : []),
        ];
    }

    /// <summary>Returns each possible fault of each distinct call, those of answers first.</summary>
    /// <param name="calls">The calls of a run without random faults.</param>
    /// <param name="allowed">A list of faults; null for the default.</param>
    public static IEnumerable<HostedFault> FaultsOf(IEnumerable<ServiceCall> calls, IReadOnlyList<MachineFaultKind>? allowed) =>
        AllowedBy(allowed).OrderBy(static fault => fault.Part != CallPart.Answer)
            .SelectMany(fault => AimAtDistinct(calls, fault, occurrence: 0))
            .SelectMany(static run => run);

    private static IEnumerable<CallFault> AllowedBy(IReadOnlyList<MachineFaultKind>? allowed) =>
        CallFault.All.Where(fault => allowed?.Any(kind => kind == fault.Kind || kind == fault.ImpliedBy) ?? fault.IsTriedByDefault);

    private static ServiceCall[] Distinct(IEnumerable<ServiceCall> calls, int occurrence) =>
    [
        .. calls.GroupBy(static call => call.Shape)
            .Select(same => same.ElementAt(occurrence % same.Count()))
            .OrderBy(static one => one.Call.Step),
    ];

    // Of the calls with one shape, only some may allow the fault, such as those in a transaction.
    private static IEnumerable<HostedFault[]> AimAtDistinct(IEnumerable<ServiceCall> calls, CallFault fault, int occurrence) =>
        Aim(Distinct(calls.Where(one => one.Call.Faults.Contains(fault.Kind)), occurrence), fault);

    private static IEnumerable<HostedFault[]> Aim(ServiceCall[] calls, CallFault fault) =>
        Aim(Array.FindAll(calls, one => one.Call.Faults.Contains(fault.Kind)), fault.Kind, fault.Duration);

    private static IEnumerable<HostedFault[]> Aim(ServiceCall[] calls, MachineFaultKind kind, TimeSpan duration) =>
        InRuns(calls).Select(run => run.Select(call => call.Aim(kind, duration)).ToArray());

    private static IEnumerable<IEnumerable<ServiceCall>> InRuns(ServiceCall[] calls)
    {
        ServiceCall[] unique = Array.FindAll(calls, static call => call.IsUnique);
        int runs = Math.Max(DistanceMin, (unique.Length + FaultsPerRunMax - 1) / FaultsPerRunMax);
        return unique.Index().GroupBy(call => call.Index % runs, static call => call.Item)
            .Concat<IEnumerable<ServiceCall>>(calls.Where(static call => !call.IsUnique).Chunk(1));
    }
}
