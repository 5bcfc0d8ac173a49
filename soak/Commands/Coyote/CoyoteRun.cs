using System.Collections.Immutable;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Coyote;

/// <summary><c>simgraph coyote</c>: runs a <see cref="ClusterSearch"/>, and reports it.</summary>
internal sealed class CoyoteRun(SuiteProgram program, IReadOnlyList<ClusterSubject> subjects, Terminal terminal)
{
    public async Task<int> ExploreAsync(TimeSpan time, int jobs, ulong firstSeed)
    {
        string tests = Quantity.Count(subjects.Sum(static subject => subject.Tests.Count), "test");
        terminal.Out.WriteLine(
            $"{tests} under Coyote, for about {Quantity.Time(time)}, {Quantity.Count(jobs, "job")}, seeds from {firstSeed}");
        var search = new ClusterSearch(program, subjects);
        await search.RunAsync(time, jobs, firstSeed, terminal.Interrupted);
        return Report(search);
    }

    private static int StatesOf(IEnumerable<ScheduleContent> schedules) =>
        schedules.SelectMany(static one => one.NewStates).Distinct().Count();

    private static IEnumerable<ScheduleContent> WithoutLastQuarter(ImmutableList<ScheduleContent> all) => all.Take(all.Count * 3 / 4);

    private int Report(ClusterSearch search)
    {
        terminal.Out.WriteLine();
        WriteStates(search);
        WriteEvents([.. subjects.SelectMany(subject => search.ResultOf(subject).Schedules)]);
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

    private void WriteStates(ClusterSearch search)
    {
        WriteRow(string.Empty, "schedules", "distinct states", "found late", "CPU time", "tests");
        List<string> growing = [];
        foreach (ClusterSubject subject in subjects)
        {
            TurnResult result = search.ResultOf(subject);
            if (!subject.HasStates)
            {
                WriteRow(
                    subject.Name, Quantity.Count(result.Runs), "-", "-", Quantity.Time(result.CpuTime),
                    Quantity.Count(subject.Tests.Count, "other test"));
                continue;
            }

            int states = StatesOf(result.Schedules);
            int late = states - StatesOf(subject.Tests.SelectMany(test => WithoutLastQuarter(search.ResultOf(test).Schedules)));

            // After a violation or an interrupt, a subject may have no finished schedule. Then all its states are still to be found.
            if (late > 0 || states == 0)
            {
                growing.Add(subject.Name);
            }

            WriteRow(
                subject.Name, Quantity.Count(result.Runs), Quantity.Count(states), Quantity.Count(late), Quantity.Time(result.CpuTime),
                string.Join(", ", subject.Tests));
        }

        terminal.Out.WriteLine();
        terminal.Out.WriteLine("A state is each node's role, term, known leader, flushed and applied index, and phase of start or stop.");
        terminal.Out.WriteLine("It is found late if only the last quarter of a test's schedules has reached it.");
        terminal.Out.WriteLine(growing is []
            ? "No new states appear any more."
            : $"New states still appear, so more time covers more: {string.Join(", ", growing)}.");
    }

    private void WriteEvents(ScheduleContent[] schedules)
    {
        terminal.Out.WriteLine();
        KeyValuePair<string, int>[] events = [.. schedules.SelectMany(static one => one.Events).CountBy(static what => what)
            .OrderByDescending(static one => one.Value).ThenBy(static one => one.Key, StringComparer.Ordinal)];
        if (events is not [])
        {
            terminal.Out.WriteLine("Faults and events, each with the number of finished schedules in which it occurred:");
        }

        foreach ((string what, int count) in events)
        {
            terminal.Out.WriteLine($"{Quantity.Count(count),10} of {Quantity.Count(schedules.Length)}  {what}");
        }

        terminal.Out.WriteLine("Not injected: torn writes, errors of disks, drifting clocks, and changes of the membership.");
        terminal.Out.WriteLine();
    }

    private void WriteRow(string subject, string schedules, string states, string late, string cpuTime, string tests) =>
        terminal.Out.WriteLine($"{subject,-12} {schedules,10} {states,16} {late,11} {cpuTime,10}  {tests}");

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
