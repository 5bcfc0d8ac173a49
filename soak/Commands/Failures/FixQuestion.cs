using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Fixes;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Commands.Failures;

/// <summary>Answers "is it fixed?" for the recorded failure of tests or of a hosted system, and prints the answer.</summary>
internal sealed class FixQuestion(HostedScenario scenario, RunArtifact artifact, string command, Terminal terminal)
{
    private readonly ChangesSinceRecording _changes = new(
        ((IScenario)scenario).Build.DifferencesFrom(artifact.Build), scenario.Plans[0].Inputs, InputChecksums.Of(scenario.Plans[0].System))
    {
        Lacks = [.. MachineCheck.Lacks()],
    };

    private readonly TestPlan? _tests = scenario.Plans[0] as TestPlan;
    private readonly Violation _recorded = artifact.Violation!;

    /// <summary>Whether the answer does not need the replay, which says little about changed tests.</summary>
    public bool SkipsReplay => _tests is not null && HasCodeChanged;

    private bool HasCodeChanged => _changes.Code is not [];

    /// <summary>Returns null for a recording that is only replayed.</summary>
    public static FixQuestion? For(IScenario scenario, RunArtifact artifact, string command, Terminal terminal) =>
        scenario is HostedScenario { Arguments: null } hosted
        && artifact.Violation is { Class: not (ViolationClass.Harness or ViolationClass.Nondeterminism) }
            ? new FixQuestion(hosted, artifact, command, terminal) : null;

    public void WriteChanges()
    {
        if (HasCodeChanged)
        {
            terminal.Out.WriteLine($"The code has changed: {FindingText.List(_changes.Code)}.");
        }
        else if (_changes.Modules is not [])
        {
            terminal.Out.WriteLine($"The code is unchanged, but not what runs it: {FindingText.List(_changes.Modules)}.");
        }
    }

    /// <summary>Returns the exit code.</summary>
    /// <param name="replay">Null if the recording has not been replayed.</param>
    public int Answer(ReplayReport? replay)
    {
        if (replay is { HashCameBack: false } && !HasCodeChanged && _changes.Modules.Contains("SimGraph.Hosting.Native"))
        {
            terminal.Out.WriteLine("Another version of SimGraph made this recording. Its addresses and system calls may differ, so the "
                + "steps cannot repeat. The same faults were tried.");
        }

        FixAnswer answer = _changes.Qualify(Judge(replay) ?? BuiltSuites.Checked(Search, terminal.Interrupted));
        terminal.Out.WriteLine(SafeText.Of(answer.ToString()));
        return answer.ExitCode;
    }

    private FixAnswer? Judge(ReplayReport? replay)
    {
        if (SkipsReplay || replay is not { Diverged: false, Outcome.Result.Violation: { } violation })
        {
            return null;
        }

        if (ViolationSignature.AreSame(violation, _recorded) || replay is { ViolationCameBack: true, Artifact.Violation.Detail: null })
        {
            string steps = replay.HashCameBack ? "and every step is as recorded" : "with other steps";
            string name = _tests?.Test.Confirmation is null ? violation.Name : $"'{violation.Detail}'";
            return FixAnswer.StillFails($"{name} came back, {steps}.", violation.Class);
        }

        return _tests is null && violation.Class != ViolationClass.Harness
            ? FixAnswer.StillFails($"the recorded run now fails with {ViolationSignature.Of(violation)}.", violation.Class) : null;
    }

    private FixAnswer Search() => _tests is null ? SearchSystem() : SearchTests(_tests);

    private FixAnswer SearchSystem()
    {
        var check = new SystemFixCheck(scenario, artifact);
        Announce($"Searching again, with {Quantity.Count(check.Seeds, "seed")}.");
        (FixAnswer answer, FailureReport? failure) = check.Run(new RunCommands(command), terminal.Interrupted);
        if (failure is not null)
        {
            ReportView.Write(failure, terminal);
        }

        return answer;
    }

    private FixAnswer SearchTests(TestPlan plan)
    {
        var known = KnownFailure.Of(plan, _recorded);
        Announce($"Trying {(known.IsSwept ? FindingText.List(known.Context.Routes) : FindingText.List(known.Tests))} again.");
        var options = new SuiteOptions { Jobs = Environment.ProcessorCount, AcceptedTables = plan.Test.Target?.AcceptedTables ?? [] };
        using var assembly = new TestAssembly(scenario, terminal.Interrupted);
        string name = Path.GetFileNameWithoutExtension(assembly.Path);
        FixAnswer answer = new SuiteProgressView(terminal, TimeProvider.System, known.IsSwept).Watch(
            progress => new TestFixCheck(known, assembly, options) { Progress = now => progress(name, now) }.Run(terminal.Interrupted));
        FixAnswer ofKnown = _changes.Qualify(answer.OfKnown ?? answer);
        answer = answer with { Found = answer.Found is { } found ? found with { Command = command } : null };
        FixView.Write(known, answer, ofKnown.State, terminal);
        return answer.OfKnown is null || ofKnown.State != FixState.Fixed ? answer
            : answer with { Reason = $"the recorded finding is gone, but there is a new error: {answer.Found!.Result.Signature}." };
    }

    private void Announce(string text)
    {
        terminal.Out.WriteLine(TestText.Line(text));
        terminal.Out.Flush();
    }
}
