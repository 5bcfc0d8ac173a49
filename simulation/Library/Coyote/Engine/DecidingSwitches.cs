// A random schedule switches at almost every step, and its failure may show long after the race. So the schedule is repeated with fewer
// and fewer switches, as long as it fails in the same way. Those that remain decide the failure.

using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Coyote.Hooks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Engine;

/// <summary>Reduces a failing schedule to the switches that its failure needs.</summary>
/// <param name="failed">The outcome of the search.</param>
/// <param name="replay">Replays its trace.</param>
/// <param name="runOnce">Runs one schedule with the seed of that trace.</param>
internal sealed class DecidingSwitches(CoyoteOutcome failed, Func<CoyoteOutcome> replay, Func<CoyoteOutcome> runOnce)
{
    private const string Property = "DecidingSwitches";
    private const int MarksMax = 4;

    // The budget counts work and not time, so that every computer gives the same report.
    private const int StepsMax = 60_000, StepsOfRun = 200;

    private CoyoteOutcome? _smallest;
    private List<SwitchSteering.Switch> _switches = [];
    private int _steps;
    private bool _isRepeatable = failed.IsRepeatable;

    private bool MayContinue => _isRepeatable && _steps < StepsMax;

    /// <summary>Returns the switches that a report marks. If the budget has left many, only the last one is known to be needed.</summary>
    internal static SwitchMark[] MarksOf(SwitchSteering steering) =>
        [.. steering.Taken.TakeLast(steering.Taken.Count > MarksMax ? 1 : MarksMax).Select(static one => one.Mark)];

    internal static SwitchMark[] MarksIn(string trace) => JsonNode.Parse(trace)![Property]?.Deserialize<SwitchMark[]>() ?? [];

    /// <summary>Adds the marks to a trace, which is a JSON object, so that its replay has the same report.</summary>
    internal static string AddTo(string trace, SwitchMark[] marks) =>
        marks is [] || trace.Length == 0 ? trace : $"{{\n  \"{Property}\": {JsonSerializer.Serialize(marks)},{trace[1..]}";

    /// <summary>Returns the outcome unchanged if its failure needs no switch, or does not recur.</summary>
    internal CoyoteOutcome Reduce()
    {
        // A plain order may fail by itself, or need one more switch to get the operations into position.
        (CoyoteOutcome best, int fewest) = (failed, int.MaxValue);
        foreach (bool prefersNewest in (bool[])[false, true])
        {
            var recording = new SwitchSteering(prefersNewest);
            if (fewest == 1 || !MayContinue || !IsSame(Run(recording, replay)))
            {
                break;
            }

            (_smallest, _switches) = (null, []);
            if (!IsSame(Run(new SwitchSteering(recording, []), runOnce)) && MayContinue)
            {
                RemoveLater(recording);
                RemoveEarlier(recording);
            }

            (best, fewest) = _smallest is not null && _switches.Count < fewest ? (_smallest, _switches.Count) : (best, fewest);
        }

        return failed with { Bug = best.Bug, Trace = best.Trace };
    }

    // Its first line and, for an exception, the line that has thrown it. Numbers may differ.
    private static (string, string?) SignatureOf(string bug)
    {
        static bool IsPlace(string line) => line.StartsWith("   at ", StringComparison.Ordinal)
            && !Array.Exists(Assertions.Libraries, library => line.StartsWith($"   at {library}", StringComparison.Ordinal));
        string[] lines = bug.Split(Environment.NewLine);
        return (string.Concat(lines[0].Where(static letter => !char.IsAsciiDigit(letter))),
            CoyoteTrace.IsLiveness(bug) ? null : Array.Find(lines, IsPlace));
    }

    private bool IsSame(CoyoteOutcome outcome) => outcome.Bug is { } bug && SignatureOf(bug) == SignatureOf(failed.Bug!);

    // The earlier switches stay, so each attempt begins exactly like the failing schedule.
    private void RemoveLater(SwitchSteering recording)
    {
        for ((int passing, int failing) = (0, recording.Taken.Count + 1); failing - passing > 1 && _isRepeatable;)
        {
            int count = (passing + failing) / 2;
            (passing, failing) = Fails(recording, recording.Taken.Take(count)) ? (passing, count) : (count, failing);
        }
    }

    // A needless switch often comes with the one that leads back, so pairs are tried at every position.
    private void RemoveEarlier(SwitchSteering recording)
    {
        for (int size = _switches.Count / 2; size > 2; size /= 2)
        {
            RemoveRuns(recording, size, stride: size);
        }

        for (int before = int.MaxValue; _switches.Count < before;)
        {
            before = _switches.Count;
            RemoveRuns(recording, size: 2, stride: 1);
            RemoveRuns(recording, size: 1, stride: 1);
        }
    }

    private void RemoveRuns(SwitchSteering recording, int size, int stride)
    {
        for (int start = 0; start + size <= _switches.Count && size < _switches.Count && MayContinue;)
        {
            start += Fails(recording, [.. _switches[..start], .. _switches[(start + size)..]]) ? 0 : stride;
        }
    }

    private bool Fails(SwitchSteering recording, IEnumerable<SwitchSteering.Switch> switches)
    {
        var steering = new SwitchSteering(recording, switches);
        CoyoteOutcome outcome = Run(steering, runOnce);
        if (!IsSame(outcome))
        {
            return false;
        }

        (_smallest, _switches) = (outcome, steering.Taken);
        return true;
    }

    private CoyoteOutcome Run(SwitchSteering steering, Func<CoyoteOutcome> run)
    {
        SwitchSteering.Current = steering;
        try
        {
            CoyoteOutcome outcome = run();
            _isRepeatable &= outcome.IsRepeatable;
            _steps += outcome.LongestSteps + StepsOfRun;
            return outcome;
        }
        finally
        {
            SwitchSteering.Current = null;
        }
    }
}
