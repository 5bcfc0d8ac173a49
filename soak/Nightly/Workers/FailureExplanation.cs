// The files are named by the failure, so another failure of the same seed leaves them alone, and a simpler run replaces them.
//
// A new process explains each failure, and only it writes files. The worker that has found the failure has the static state of thousands of
// runs, which its user will not have. A recording from each turn would bury the folder in runs of one known failure.
//
// For a step that never ends, the report has a stack. That is one sample, so the loop is in one of its methods.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Nightly.Workers;

/// <summary>Repeats the failure of a turn's first seed as the first run of this process, analyzes it, and writes its files.</summary>
internal sealed class FailureExplanation(IScenario scenario, WorkerRequest work)
{
    /// <summary>Follows the sentence about a seed that does not show its failure in a new process.</summary>
    private const string Cause = "So the failure depends on more than its seed. The usual cause is state that earlier runs have left in "
        + "the process, such as a static field.";

    private readonly Turn _turn = work.Turn;
    private readonly Violation _wanted = work.Violation!;
    private readonly RunCase _case = work.Turn.Variant.CaseOf(work.Turn.FromSeed);

    private RunArtifact? _recording;
    private Violation? _again;

    private string CommandOfSeed => _turn.Variant.Method == Variant.Run ? ReproduceCommand.For(scenario, _turn.Profile, _turn.FromSeed)
        : ReproduceCommand.ForVariant(scenario, _turn.Profile, _turn.FromSeed, _turn.Variant.ToString());

    public Diagnosis Write()
    {
        // Any run needs the limit: it may loop after it has failed another check, or only in a new process.
        var sampler = new LoopSampler();
        long? endlessStep = _wanted.Name == StepWatchdog.ViolationName ? _wanted.Step : null;
        if (sampler.Interrupt(Repeat, endlessStep, work.RunTimeout + EndlessStep.Grace))
        {
            return sampler.Stack is [_, ..] stack ? ShowLoop(stack) : new Diagnosis(string.Empty);
        }

        if (_again is null || _again.Class != _wanted.Class || !ViolationSignature.IsOfCheck(_wanted.Name, _again.Name))
        {
            string result = _again is null ? "passes in a new process" : $"fails with {_again.Name} instead in a new process";
            return new Diagnosis(ReportWith([$"Seed {_turn.FromSeed} of the profile {_turn.Profile} {result}.", Cause]).ToString())
            {
                NeedsEarlierRuns = true,
            };
        }

        return _recording is null || _again.Name == StepWatchdog.ViolationName ? new Diagnosis(string.Empty) : Analyze(_recording, _again);
    }

    private void Repeat()
    {
        // A stack for every timer and connection is slow; only the report of a leak shows them.
        var request = new ScenarioRequest
        {
            Seed = _turn.FromSeed,
            Profile = _turn.Profile,
            CaptureStacks = _wanted.Class == ViolationClass.Leak,
        };
        try
        {
            _recording = _case.Record(scenario, request, out _);
            _again = _recording.Violation;
        }
#pragma warning disable CA1031 // As in a campaign, a scenario that throws is a finding.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _again = CaseRunner.Thrown(exception);
        }
    }

    private Finding ReportWith(string[] lines) => new(_wanted, FindingRank.Error) { Story = [.. _wanted.Message.Split('\n'), .. lines] };

    private Diagnosis ShowLoop(string stack)
    {
        Finding report = ReportWith(["Repeated and interrupted, the run was at:", .. stack.Split('\n')]) with { Command = CommandOfSeed };
        return new Diagnosis(report.ToString()) { Size = new RunSize(Faults: 0, _wanted.Step) };
    }

    private Diagnosis Analyze(RunArtifact recording, Violation violation)
    {
        string path = Path.Combine(work.Folder, RunFileName.Of(_turn.Scenario, _wanted));
        string? replay = TrySave(recording, path + RunArtifact.Extension);
        string original = _turn.Variant.Method == Variant.Run ? CommandOfSeed : replay ?? CommandOfSeed;
        ViolationGroup found = ViolationGroup.OfRun(violation, _turn.FromSeed, RunCommands.OfTool(original)) with
        {
            ReportPath = replay is null ? null : path,
            GivenCase = _case.PlanIn(scenario, _turn.Profile) is { } plan ? FailingCase.Of(_turn.FromSeed, plan) : null,
            Schedule = _case.Choices is null ? null : recording,
        };
        var analysis = new FailureAnalysis(scenario, _turn.Profile, file => RunCommands.OfTool(ReproduceCommand.For(file, scenario)))
        {
            ShrinkTime = _turn.Time!.Value,
            Jobs = work.Jobs,
        };
        FailureReport shown = analysis.Show(found);
        if (shown.Outcome?.Result is not { } result)
        {
            return new Diagnosis(string.Empty);
        }

        if (found is { Schedule: null, ReportPath: not null } && scenario is IPlannedScenario planned and not TestScenario
            && (shown.Smallest ?? analysis.CaseOf(found)) is var failing && RegressionTestFile.Supports(failing))
        {
            string test = $"{path}.cs";
            File.WriteAllText(test, RegressionTestFile.TextOf(planned, failing, result.Violation!, test));
            shown = shown.With("test", test);
        }

        // A later report can tell from a recording, and not from a seed, whether it still has the run that is shown.
        Finding report = shown.ToFinding();
        if (shown.Recording is null && replay is not null)
        {
            report = report with { Command = replay, Notes = [new("original", original), .. report.Notes] };
        }

        string picture = shown.Page is null ? string.Empty : File.ReadAllText(shown.Page);
        return new Diagnosis(report.ToString(), picture) { Size = RunSize.Of(result) };
    }

    // Returns the command that replays it. A folder that cannot be written costs only the files.
    private string? TrySave(RunArtifact recording, string file)
    {
        try
        {
            return ReproduceCommand.For(recording.SaveAs(file), scenario);
        }
        catch (ArtifactException)
        {
            return null;
        }
    }
}
