using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints the result of shrinking: the sizes before and after, and the remaining plan.</summary>
internal static class ShrinkView
{
    public static void Write(ShrinkReport report, FailingCase original, Terminal terminal)
    {
        terminal.Out.WriteLine();
        if (report.Smallest.Plan is HostedPlan plan)
        {
            ViolationView.Line(terminal, "from", Size(report.First, (HostedPlan)original.Plan));
            ViolationView.Line(terminal, "to", Size(report.Last, plan));
            if (RunFaults.HasChance(plan))
            {
                IEnumerable<string> kinds = RunFaults.InjectedIn(report.Last.Result).Select(static kind => $"{kind.Key} ({kind.Value})");
                ViolationView.Line(terminal, "injected", string.Join(", ", kinds.DefaultIfEmpty("nothing")));
            }
        }
        else
        {
            ViolationView.Line(
                terminal, "fixed", report.Smallest.Fixed.IsEmpty ? "no sites of choices"
                    : string.Join(' ', report.Smallest.Fixed.Select(site => $"{site.Key}={site.Value}")));
            ViolationView.Line(terminal, "from", Size(report.First));
            ViolationView.Line(terminal, "to", Size(report.Last));
        }

        ViolationView.Line(
            terminal,
            "tried",
            $"{Quantity.Count(report.Candidates, "run")} in {Quantity.Time(report.Elapsed)}, {Quantity.Count(report.Accepted)} kept; "
                + $"{(report.IsFinished ? "nothing smaller is left to try" : "ended before everything was tried")}");
        terminal.Out.WriteLine();
        terminal.Out.WriteLine(report.Smallest.Plan switch
        {
            TestPlan { Test: { } run } tests =>
                string.Join<object>('\n', [.. run.Tests.Select(static test => test.Name), .. tests.Faults, .. tests.Interruptions ?? []]),
            HostedPlan => HostedTest.CaseOf(report.Smallest),
            _ => RegressionTest.PlanOf(report.Smallest),
        });
        terminal.Out.WriteLine();
    }

    private static string Faults(long count) => count == 1 ? "1 fault" : $"{Quantity.Count(count, "fault")}";

    private static string Size(ScenarioOutcome outcome, HostedPlan plan) =>
        $"{Quantity.Count(outcome.Result.Steps)} steps, {Quantity.Time(outcome.Result.VirtualTime)} of virtual time, "
            + Faults(RunFaults.Count(plan, outcome.Result));

    private static string Size(ScenarioOutcome outcome) =>
        $"{Quantity.Count(outcome.Result.Steps)} steps, {Quantity.Time(outcome.Result.VirtualTime)} of virtual time, "
            + $"{Quantity.Count(ShrinkSummary.OperationsOf(outcome))} client operations, "
            + $"{Quantity.Count(ShrinkSummary.FaultsOf(outcome), "fault")}";
}
