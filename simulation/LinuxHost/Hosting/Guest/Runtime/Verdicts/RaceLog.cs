// With --seed, the report has only the innermost stack frame of the earlier access, because the whole stack comes from a repeated run.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Collects the data races of all processes of a run. They are kept outside the trace, and so outside the hash.</summary>
internal sealed class RaceLog(HostedPlan plan)
{
    private readonly List<(DetectedRace Race, string Machine, TimeSpan At)> _found = [];
    private readonly IReadOnlyList<string> _watched = plan.WatchedAccesses;

    public void Attach(HostedProcess process)
    {
        if (process.Detector is { } detector)
        {
            detector.Reaching = process.Races.Reach;
            detector.Watched = _watched;
            detector.Limited = NotedGaps.Add;
            detector.Found = plan.IgnoredChecks.Contains(HostedChecks.DataRace) ? null : race => Add(process, race);
        }
    }

    /// <summary>Each replica, and each restart, finds the same races again. They count once.</summary>
    public void Add(DetectedRace race, string machine, TimeSpan at, Action<CoverageGap> noteGap)
    {
        bool isKnown = _found.Exists(known => known.Race.First.Label == race.First.Label && known.Race.Second.Label == race.Second.Label);
        if (!isKnown && CheckLimits.Races.Allows(_found.Count + 1, noteGap))
        {
            _found.Add((race, machine, at));
        }
    }

    public RunResult AddTo(RunResult result)
    {
        if (_found.Count == 0)
        {
            return result;
        }

        RaceWarning[] races =
            [.. _found.Select(one => WarningOf(one.Race) with { Machine = one.Machine, At = one.At }).DistinctBy(static race => race.Pair)];
        RaceWarning[] forbidden = plan.System.ForbidsRaces ? Array.FindAll(races, static race => race.Kind != RaceKind.LockOrder) : [];
        if (forbidden is [] || result is not { Violation: null, Stopped: false })
        {
            return result with { Races = races };
        }

        string statement = $"{forbidden[0].Machine} has a data race on {forbidden[0].Subject}";
        var violation = new Violation(ViolationClass.Safety, HostedChecks.DataRace, statement, result.Steps, result.VirtualTime)
        {
            Machine = forbidden[0].Machine,
            Detail = forbidden[0].Subject,
        };
        return result with { Violation = violation.With(SectionKind.Evidence, forbidden.SelectMany(static race => race.Lines())) };
    }

    private static RaceSide SideOf(RacingAccess access) =>
        new(access.Label, access.Thread, [.. access.Locks], string.Join('\n', TestFailureText.UserFrames(access.Stack)))
        {
            Frames = [access.Site, .. TestFailureText.FramesIn(access.Stack)],
        };

    private RaceWarning WarningOf(DetectedRace race) =>
        race.ToWarning(SideOf) with { HasBothStacks = _watched.Contains(race.First.Label) };

    private void Add(HostedProcess process, DetectedRace race)
    {
        process.Races.Schedule?.OnRace(race);
        Add(race, process.Machine.Name, process.Machine.World.Now, NotedGaps.Add);
    }
}
