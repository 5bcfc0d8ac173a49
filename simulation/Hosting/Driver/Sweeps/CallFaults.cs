using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Driver.Sweeps;

/// <summary>Chooses the faults for the calls of one run, and distributes them over further runs of its seed.</summary>
internal static class CallFaults
{
    /// <summary>Up to this many calls get a run each. Faults that share a run are at least this many calls apart.</summary>
    private const int DistanceMin = 12;

    private const int FaultsPerRunMax = 16;

    private static readonly TimeSpan CrashTime = TimeSpan.FromMilliseconds(100);

    /// <summary>Returns the faults of each run, the most promising first.</summary>
    /// <param name="calls">The calls of a run without random faults.</param>
    /// <param name="plan">Its plan, which says what may fail.</param>
    /// <param name="occurrence">Selects among the calls that have one shape.</param>
    public static IEnumerable<HostedFault[]> Of(IReadOnlyList<ServiceCall> calls, HostedPlan plan, int occurrence)
    {
        bool IsAllowed(MachineFaultKind kind) => plan.System.RandomFaults?.Contains(kind) ?? true;

        ServiceCall[] distinct =
            [.. calls.GroupBy(static call => call.Shape).Select(same => same.ElementAt(occurrence % same.Count())).OrderBy(StepOf)];

        // A number in a request may select an operation instead of a row. Such calls are tried only if they can share runs.
        ServiceCall[] similar = [.. calls.Except(distinct).Where(static call => call.IsUnique)];
        string[] crashing = [.. plan.System.Services.Where(service => !SystemPlan.IsTest(plan.System, service))
            .SelectMany(SystemPlan.MachinesOf).Intersect(plan.Unreliable)];
        (bool IsOn, ServiceCall[] Calls, Func<ServiceCall, HostedFault?> FaultOf)[] passes =
        [
            (IsAllowed(MachineFaultKind.LoseInFlight), distinct, static call => call.LostAnswer),
            (IsAllowed(MachineFaultKind.Crash), Array.FindAll(distinct, call => crashing.Contains(call.Client)), CrashOfClient),
            (IsAllowed(MachineFaultKind.ResetConnections), distinct, static call => call.LostRequest),
            (IsAllowed(MachineFaultKind.LoseInFlight) && similar.Length > 2 * DistanceMin, similar, static call => call.LostAnswer),
        ];
        return passes.Where(static pass => pass.IsOn)
            .SelectMany(static pass => InRuns(pass.Calls).Select(run => run.Select(pass.FaultOf).OfType<HostedFault>().ToArray()))
            .Where(static faults => faults.Length > 0);
    }

    private static long StepOf(ServiceCall call) => call.Step;

    // The server executes the request, and the client never makes its next call.
    private static HostedFault CrashOfClient(ServiceCall call) =>
        call.LostRequest with { Kind = MachineFaultKind.Crash, Duration = CrashTime };

    private static IEnumerable<IEnumerable<ServiceCall>> InRuns(ServiceCall[] calls)
    {
        ServiceCall[] unique = Array.FindAll(calls, static call => call.IsUnique);
        int runs = Math.Max(DistanceMin, (unique.Length + FaultsPerRunMax - 1) / FaultsPerRunMax);
        return unique.Index().GroupBy(call => call.Index % runs, static call => call.Item)
            .Concat<IEnumerable<ServiceCall>>(calls.Where(static call => !call.IsUnique).Chunk(1));
    }
}
