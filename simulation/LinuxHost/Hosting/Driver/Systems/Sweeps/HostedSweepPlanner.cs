// A seed draws its faults before it knows the calls of its workload, so it rarely hits one call among hundreds. A survey therefore repeats
// a seed without random faults and lists its calls, and later sweeps aim at each. Other sweeps repeat seeds with thread switches.
//
// A campaign adds sweeps after its eighth seed, at most one for each seed.
//
// The summary also counts two other kinds of extra runs as sweeps. One seed in eight is repeated as with --races, and a run with a new data
// race is repeated for each order of the two accesses.

using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;

namespace SimGraph.Hosting.Driver.Systems.Sweeps;

/// <summary>Chooses the sweeps of hosted programs.</summary>
internal sealed class HostedSweepPlanner : ISweepPlanner
{
    /// <summary>Later rounds grow, so that they can keep many threads busy.</summary>
    public const int SeedsOfFirstRound = 8;

    private const int SeedsPerRoundMax = 32;
    private const int SeedsPerSurvey = 128;
    private const int SeedsPerSwitchingRun = 8;

    private readonly Queue<HostedFault[]> _untried = [];
    private readonly List<ulong> _round = [];
    private HostedFault[] _aimed = [];
    private ulong _surveyed;
    private long _seeds;
    private long _nextSurvey;
    private long _switchingRuns;
    private int _surveys;
    private int _credit;

    public IReadOnlyList<RunCase> Add(RunDigest run)
    {
        if (run.Case.Swept is { } swept)
        {
            Learn(HostedSweep.Parse(swept), run);
            return TakeAimed();
        }

        _round.Add(run.Case.Seed);
        long before = ++_seeds - _round.Count;
        if (_round.Count < Math.Clamp(before, SeedsOfFirstRound, SeedsPerRoundMax))
        {
            return [];
        }

        _credit = _round.Count;
        List<RunCase> due = TakeAimed();
        if (due.Count == 0 && _seeds >= _nextSurvey)
        {
            _nextSurvey = _seeds + SeedsPerSurvey;
            due.Add(new HostedSweep { Faults = [], ListsCalls = true }.ToCase(run.Case.Seed));
        }

        // Switches need other builds of the programs, and so another process. A short campaign would spend its time on starting that.
        if (before != 0)
        {
            due.AddRange(_round.Take(_round.Count / SeedsPerSwitchingRun).Select(WithSwitches));
        }

        _round.Clear();
        return due;
    }

    private void Learn(HostedSweep sweep, RunDigest run)
    {
        if (run is { Violation: null, Outcome.Details: IReadOnlyList<ServiceCall> calls, Case.Plan: HostedPlan plan })
        {
            List<HostedFault[]> runs = [.. CallSweep.RunsOf(calls, plan, _surveys++)];
            runs.ForEach(_untried.Enqueue);
            (_surveyed, _aimed) = (run.Case.Seed, [.. runs.SelectMany(static faults => faults)]);
        }
        else if (sweep.Faults is { } faults && run.Result?.BegunFaults is [_, ..] begun && begun.Count < faults.Count)
        {
            // An earlier fault has kept the workload from making these calls.
            _untried.Enqueue([.. faults.Where((_, index) => !begun.Contains(index))]);
        }
    }

    private List<RunCase> TakeAimed()
    {
        List<RunCase> due = [];
        for (; _credit > 0 && _untried.TryDequeue(out HostedFault[]? faults); _credit--)
        {
            due.Add(new HostedSweep { Faults = faults }.ToCase(_surveyed));
        }

        return due;
    }

    // Races often hide in the code that reconnects, and many other faults would end a run before that matters. So half of these runs have
    // only one fault at a call.
    private RunCase WithSwitches(ulong seed)
    {
        long number = _switchingRuns++;
        var sweep = new HostedSweep { SwitchesThreads = true, UsesPct = number % 3 == 2 };
        return (number % 2 == 0 && _aimed.Length > 0 ? sweep with { Faults = [_aimed[number / 2 % _aimed.Length]] } : sweep).ToCase(seed);
    }
}
