using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration;

/// <summary>Runs a case, and repeats a sample of the cases to check determinism.</summary>
internal sealed class CaseRunner(IScenario scenario, ExplorerOptions options)
{
    /// <summary>Salts the seed, so that the decision to run it twice is independent of the run's choices.</summary>
    private const ulong TwiceSalt = 0x7477696365;

    public RunDigest Run(RunCase tried, CancellationToken abort)
    {
        RunWindows? windows = options.Sweeps is null ? null : new RunWindows(tried.Seed);
        var request = new ScenarioRequest { Seed = tried.Seed, Profile = options.Profile, Abort = abort };
        bool isRunTwice = tried.MayRunTwice && IsRunTwice(tried.SampleKey);
        try
        {
            tried = tried with { Plan = tried.PlanIn(scenario, options.Profile) };
            (ScenarioOutcome outcome, tried) =
                tried.RunFirst(scenario, request with { Windows = windows }, mayRepeat: isRunTwice || options.ArtifactFolder is not null);
            var digest = new RunDigest(tried) { Windows = windows, Outcome = outcome, Violation = outcome.Result.Violation };
            digest = isRunTwice && digest is { Violation: null, Unfinished: false } ? RunAgain(digest, outcome.Result, request) : digest;
            return digest is { Violation: null, Unfinished: false, Case.IsPlain: true } ? ForceDeadlock(digest, request) : digest;
        }
#pragma warning disable CA1031 // A scenario that throws is a finding; the campaign reports it with its seed.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            return new RunDigest(tried) { Violation = Thrown(exception), Exception = exception };
        }
    }

    public static Violation Thrown(Exception exception) => LocalSecrets.OfProcess.Hide(ScenarioFailure.Of(exception, 0, TimeSpan.Zero))!;

    private bool IsRunTwice(ulong key) => StableHash.Mix(key ^ TwiceSalt) % 100 < (ulong)options.RunTwicePercent;

    // Opposite orders of locks only suggest a deadlock. The run that tries it holds a thread for long, so no other failure of it counts.
    // Only a cycle of locks has a machine.
    private RunDigest ForceDeadlock(RunDigest passed, ScenarioRequest request)
    {
        if (passed.Result!.OpposedRequests is not [_, ..] requests)
        {
            return passed;
        }

        ulong seed = passed.Case.Seed;
        int chosen = requests[(int)((seed - 1) % (ulong)requests.Count)];
        var forced = new RunCase(seed) { Label = "deadlock", Choices = () => new DeadlockChoices(seed, chosen) };
        ScenarioOutcome outcome = forced.Run(scenario, request);
        var tried = new RunDigest(forced) { Outcome = outcome, Violation = outcome.Result.Violation };
        return tried.Violation is { Name: "liveness.deadlock", Machine: not null } ? tried : passed with { FurtherWork = tried.Work };
    }

    private RunDigest RunAgain(RunDigest digest, RunResult first, ScenarioRequest request)
    {
        RunResult second = digest.Case.Run(scenario, request).Result;
        if (second.Stopped)
        {
            return digest;
        }

        return digest with
        {
            RepeatedSteps = second.Steps,
            Violation = first.Hash == second.Hash && first.Steps == second.Steps ? null
                : RunComparison.Explain(view => digest.Case.Run(scenario, view), request, first, second),
        };
    }
}
