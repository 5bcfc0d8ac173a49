using SimGraph.Hosting.Driver.Systems.Sweeps;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

/// <summary>
/// Injects faults between the services of a passing test. The first run lists the calls. Then each fault of a sweep gets a run,
/// and finally seeds draw faults. Threads are not interrupted, so that a failure is caused by the faults.
/// </summary>
internal sealed class FaultSeries(TestMethod test, ITestAssembly assembly, SuiteOptions options) : RunSeries(runsMax: 1)
{
    private const double SweepWeight = 64;

    private HostedFault[] _aimed = [];

    public TestMethod Test => test;

    public FaultTotals Totals => new(_aimed.Length, Math.Clamp(Runs - 1, 0, _aimed.Length), Runs);

    protected override double Weight => Runs <= _aimed.Length ? SweepWeight : 1;

    protected override TestRun RunAt(long number)
    {
        var quiet = new TestRun([test], TestRun.QuietSeed);
        if (number <= _aimed.Length)
        {
            return number == 0 ? quiet with { IsDescribed = true, ListsCalls = true } : quiet with { Faults = [_aimed[number - 1]] };
        }

        ulong seed = unchecked(Math.Max(1, options.FromSeed) + (ulong)(number - _aimed.Length - 1));
        var drawn = (HostedPlan)assembly.Scenario.Plan(new ScenarioRequest { Seed = seed });
        return quiet with { Seed = seed, Quiet = TestChoice.All, Interruptions = [], Faults = drawn.Faults };
    }

    protected override void Count(TestRun run, TestRunResult result)
    {
        if (!run.IsDescribed)
        {
            base.Count(run, result);
            return;
        }

        // Shared fixtures make their calls before the test begins and after it has ended.
        long[] marks = [.. result.Timeline.Where(static one => one.Kind is ThreadEventKind.Begin or ThreadEventKind.End)
            .Select(static one => one.Step)];
        var survey = new ServiceCalls();
        foreach (TraceRecord happened in result.Events)
        {
            survey.Observe(happened);
        }

        IEnumerable<ServiceCall> calls = survey.ToList(result.World?.Calls ?? [], assembly.Plan, ServerProtocols.All)
            .Where(one => one.Call.Step >= marks.FirstOrDefault() && one.Call.Step <= marks.LastOrDefault());

        // The option asks for lost messages, whatever the file lists.
        IReadOnlyList<MachineFaultKind>? listed = assembly.Plan.System.RandomFaults;
        MachineFaultKind[]? allowed = listed is null ? null : [.. listed, MachineFaultKind.RequestLost, MachineFaultKind.AnswerLost];
        _aimed = [.. CallSweep.FaultsOf(calls, allowed)];
        Gaps.UnionWith(survey.Gaps);
        if (_aimed.Length > 0)
        {
            RunsMax += _aimed.Length + Math.Min(options.Seeds ?? long.MaxValue, int.MaxValue / 2);
        }
    }
}
