using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands;

/// <summary><c>simgraph coyote --three-nodes</c>: runs a <see cref="ClusterSearch"/>, and reports it.</summary>
internal sealed class CoyoteClusterRun(SuiteProgram program, IReadOnlyList<ClusterSubject> subjects, Terminal terminal)
{
    public async Task<int> ExploreAsync(TimeSpan time, int jobs, ulong firstSeed)
    {
        terminal.Out.WriteLine(
            $"Three nodes under Coyote, for about {Quantity.Time(time)}, {Quantity.Count(jobs, "job")}, seeds from {firstSeed}");
        var search = new ClusterSearch(program, subjects);
        await search.RunAsync(time, jobs, firstSeed, terminal.Interrupted);
        return Report(search);
    }

    private int Report(ClusterSearch search)
    {
        terminal.Out.WriteLine();
        WriteRow(string.Empty, "schedules", "distinct states", "CPU time", "tests");
        foreach (ClusterSubject subject in subjects)
        {
            TurnResult result = search.ResultOf(subject);
            WriteRow(
                subject.Name, Quantity.Count(result.Runs), Quantity.Count(result.States.Count), Quantity.Time(result.CpuTime),
                string.Join(", ", subject.Tests));
        }

        terminal.Out.WriteLine();
        terminal.Out.WriteLine("A state is each node's role, term, known leader, flushed and applied index, and phase of start or stop.");
        terminal.Out.WriteLine(
            Launcher.AdaptMessage("The schedules are a sample: others may still fail. `simgraph states` is complete within bounds."));
        (string Test, RunSummaryViolation Violation)[] failures =
        [
            .. subjects.SelectMany(static subject => subject.Tests)
                .SelectMany(test => search.ResultOf(test).Violations.Select(violation => (test, violation))),
        ];
        Array.ForEach(failures, failure => WriteFailure(failure.Test, failure.Violation));
        bool isInterrupted = terminal.Interrupted.IsCancellationRequested;
        if (failures is [])
        {
            terminal.Out.WriteLine(isInterrupted ? "Interrupted. No violation so far." : "No violation.");
        }

        return CommandExit.CodeOf(failures.Select(static failure => failure.Violation.Class), isInterrupted);
    }

    private void WriteRow(string subject, string schedules, string states, string cpuTime, string tests) =>
        terminal.Out.WriteLine($"{subject,-12} {schedules,10} {states,16} {cpuTime,10}  {tests}");

    private void WriteFailure(string test, RunSummaryViolation violation)
    {
        terminal.Out.WriteLine($"\n{Finding.HeadingOf(new(violation.Class, violation.Name, violation.Message))}");
        terminal.Out.WriteLine(violation.Message);
        if (violation.Artifact is { } trace)
        {
            ViolationView.Line(terminal, "schedule", ReproduceCommand.For(trace));
        }

        ViolationView.Line(terminal, "its batch", ReproduceCommand.ForTest($"{program.Suite.Name}/{test}", violation.Seed));
    }
}
