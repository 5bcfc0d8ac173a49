// Explains why two runs of one seed differ. The hash checkpoints give the range of steps with the first difference. One more run is then
// recorded event by event, and further runs are compared with it as they execute. At the first differing event the responsible code is
// still on the stack, so the report can show the stacks of both sides. If the difference does not recur, only the checkpoints are reported.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration;

/// <summary>Finds where two runs that should be identical diverge.</summary>
internal static class RunComparison
{
    private const int RecordsMax = 1_000_000;
    private const int AttemptsMax = 3;

    internal delegate ScenarioOutcome Runner(ScenarioRequest request);

    /// <summary>Builds the violation for two differing runs of one request, including the first observable difference.</summary>
    public static Violation Explain(IScenario scenario, ScenarioRequest request, RunResult first, RunResult second) =>
        Explain(scenario.Run, request, first, second);

    internal static Violation Explain(Runner run, ScenarioRequest request, RunResult first, RunResult second)
    {
        (long after, long before) = Window(first, second);
        string message =
            $"two runs of seed {request.Seed} differ: hash {first.Hash:x16} after {first.Steps} steps, and {second.Hash:x16} after "
                + $"{second.Steps}; "
            + $"equal up to step {after}, different at step {before}; {FirstEvent(run, request)}";
        return new Violation(ViolationClass.Nondeterminism, "nondeterminism.run-twice", message, before, first.VirtualTime);
    }

    /// <summary>The last step at which the hashes are known to be equal, and the first at which they are known to differ.</summary>
    private static (long After, long Before) Window(RunResult first, RunResult second)
    {
        Dictionary<long, ulong> hashes = second.Checkpoints.ToDictionary(checkpoint => checkpoint.Step, checkpoint => checkpoint.Hash);
        long after = 0;
        foreach (HashCheckpoint checkpoint in first.Checkpoints)
        {
            if (!hashes.TryGetValue(checkpoint.Step, out ulong hash))
            {
                continue;
            }

            if (hash != checkpoint.Hash)
            {
                return (after, checkpoint.Step);
            }

            after = checkpoint.Step;
        }

        return (after, Math.Min(first.Steps, second.Steps));
    }

    private static string FirstEvent(Runner run, ScenarioRequest request)
    {
        List<TraceRecord> expected = Record(run, request);
        for (int i = 0; i < AttemptsMax; i++)
        {
            TraceComparison comparison = Compare(run, request, expected);
            if (comparison.Position is { } position)
            {
                return Describe(run, request, expected, comparison, position);
            }
        }

        return "the traced events are identical, so only the order of steps differs";
    }

    private static string Describe(
        Runner run, ScenarioRequest request, List<TraceRecord> expected, TraceComparison comparison, int position)
    {
        TraceRecord? first = expected.ElementAtOrDefault(position);
        string text = $"first different event: {Describe(first)} | {Describe(comparison.Instead)}";
        if (comparison.Stack.Length > 0)
        {
            text += $"\n  the second came from\n{comparison.Stack}";
        }

        // To get the first run's stack, stop a run that behaves like it at this event. That may take several attempts.
        for (int i = 0; i < AttemptsMax && first is not null; i++)
        {
            TraceComparison again = Compare(run, request, expected[..position]);
            if (again.Position == position && again.Instead is { } same && same.WithoutDetails() == first.WithoutDetails())
            {
                return again.Stack.Length > 0 ? $"{text}\n  the first came from\n{again.Stack}" : text;
            }
        }

        return text;
    }

    private static List<TraceRecord> Record(Runner run, ScenarioRequest request)
    {
        var records = new List<TraceRecord>();
        run(request with
        {
            TraceListener = record =>
            {
                if (records.Count < RecordsMax)
                {
                    records.Add(record);
                }
            },
        });
        return records;
    }

    private static TraceComparison Compare(Runner run, ScenarioRequest request, List<TraceRecord> expected)
    {
        using var found = CancellationTokenSource.CreateLinkedTokenSource(request.Abort);
        var comparison = new TraceComparison(expected, found);
        ScenarioOutcome outcome = run(request with { TraceListener = comparison.Add, Abort = found.Token });
        if (!outcome.Result.Stopped && expected.Count < RecordsMax)
        {
            comparison.End();
        }

        return comparison;
    }

    internal static string Describe(TraceRecord? record) => record is null
        ? "none"
        : $"#{record.Number} step {record.Step} at {record.At.TotalSeconds:0.000000} s, {record.Machine} {record.Kind} "
            + $"{record.Text ?? $"{record.First} {record.Second}"}{(record.Task is { } task ? $" in {task}" : string.Empty)}";
}
