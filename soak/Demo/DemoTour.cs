using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Rendering;
using static System.FormattableString;

namespace SimGraph.Soak.Demo;

/// <summary>Finds the planted bug of the demo, shrinks and reports it, and then tests the repair.</summary>
/// <param name="from">The first seed.</param>
/// <param name="folder">The folder for the recording and the page.</param>
/// <param name="terminal">Receives the output.</param>
internal sealed class DemoTour(ulong from, string folder, Terminal terminal)
{
    public const long Seeds = 500;

    /// <summary>Shrinking ends long before this limit, so its result does not depend on the speed of the machine.</summary>
    private static readonly TimeSpan ShrinkTime = TimeSpan.FromMinutes(10);

    public int Run()
    {
        Say("Testing a small lock service with a planted bug: two clients increment one counter, and are paused at random.");
        CampaignReport search = Explore(DemoScenario.Buggy);
        if (search.Violations is not [ViolationGroup found, ..])
        {
            throw new InvalidOperationException($"none of {Seeds} seeds shows the planted bug");
        }

        FailureReport shown = Shrink(found);
        Say(string.Empty);
        ReportView.Write(shown, terminal);
        Say("""

            The bug: the lock of a paused client expires and goes to the other client, but the server accepts both writes.
            The repair: the server numbers its locks (a fencing token), and accepts a write only under the latest one.
            """);
        CampaignReport repaired = Explore(DemoScenario.Repaired);
        if (repaired.ExitCode != ExitCodes.Held)
        {
            throw new InvalidOperationException(
                $"the repaired service does not pass: {repaired.Shortcoming ?? repaired.Violations[0].First.Message}");
        }

        Say($"The repaired service passes {Quantity.Count(repaired.Runs)} seeds ({Quantity.Time(repaired.VirtualTime)} of virtual time).");
        string simgraph = ReproduceCommand.Invocation();
        Say($"""

            Next, open the page in a browser, or try:
              {simgraph} test --help    # run your own tests under faults, or find the flaky ones (Linux)
              {simgraph} host --help    # test your own programs or a Compose file (Linux)
              {simgraph} run            # test the included Raft database
            """);
        return ExitCodes.Held;
    }

    private static string SizeOf(FailingCase failing)
    {
        static string Some(int count, string noun) => Invariant($"{count} {noun}{(count == 1 ? string.Empty : "s")}");
        var plan = (LockPlan)failing.Plan;
        return $"{Some(plan.Increments.Length, "operation")} and {Some(plan.Pauses.Length, "pause")}";
    }

    // A run takes so little time that more threads would not pay off.
    private CampaignReport Explore(DemoScenario scenario)
    {
        CampaignReport report =
            new Explorer(scenario, new ExplorerOptions { FromSeed = from, Seeds = Seeds, Jobs = 1 }).Run(terminal.Interrupted);
        terminal.Interrupted.ThrowIfCancellationRequested();
        return report;
    }

    private FailureReport Shrink(ViolationGroup found)
    {
        DemoScenario scenario = DemoScenario.Buggy;
        var original = FailingCase.Of(found.FirstSeed, scenario.Plan(new ScenarioRequest { Seed = found.FirstSeed }));
        var shrinker = new Shrinker(scenario, original, new ShrinkOptions { Time = ShrinkTime, Jobs = 1 });
        FailingCase smallest = shrinker.Run(terminal.Interrupted)?.Smallest ?? original;
        terminal.Interrupted.ThrowIfCancellationRequested();
        Say(Invariant($"Seed {found.FirstSeed} fails. Shrinking reduces its {SizeOf(original)} to {SizeOf(smallest)}."));

        var analysis = new FailureAnalysis(scenario, Profiles.Swarm, static path => RunCommands.OfTool(ReproduceCommand.For(path)))
        {
            Abort = terminal.Interrupted,
        };
        FailureReport? shown = analysis.Record(smallest, Path.Join(folder, scenario.Name), found.First);
        terminal.Interrupted.ThrowIfCancellationRequested();
        return shown switch
        {
            null => throw new InvalidOperationException("the shrunk run does not fail again"),
            { Page: null } => throw new UsageException(
                $"--artifacts: the page cannot be written: {shown.Notes[^1].Value.Replace("none: ", null, StringComparison.Ordinal)}"),
            _ => shown,
        };
    }

    private void Say(string text)
    {
        terminal.Out.WriteLine(text.ReplaceLineEndings());
        terminal.Out.Flush();
    }
}
