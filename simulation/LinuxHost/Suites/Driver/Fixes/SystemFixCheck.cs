using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Fixes;

/// <summary>Decides whether the failure of a hosted system is fixed, after its recorded run has passed.</summary>
internal sealed class SystemFixCheck(HostedScenario recorded, RunArtifact artifact)
{
    private const int SeedsMax = 1000;
    private const int SeedsOfRecordedPlan = 20;

    // Campaigns begin with seed 1, so the first failing seed estimates the rate. Any other beginning makes the failure look rarer.
    private readonly CleanSeeds _seeds = new(1, artifact.Seed, SeedsMax);

    public int Seeds => SeedsOfRecordedPlan + _seeds.Count;

    /// <summary>Returns the answer, and the failure that has decided it.</summary>
    /// <param name="commands">The commands that a failure gets.</param>
    /// <param name="cancellation">Ends the runs.</param>
    public (FixAnswer Answer, FailureReport? Failure) Run(RunCommands commands, CancellationToken cancellation)
    {
        HostedPlan plan = recorded.Plans[0];
        using var warm = new WarmPool(Console.Error.WriteLine);
        var scenario = new HostedScenario(plan with { Faults = [] }) { Programs = recorded.Programs, Label = recorded.Label, Warm = warm };
        var options = new ExplorerOptions
        {
            Profile = artifact.Profile,
            RunTimeMax = TimeSpan.MaxValue,
            RunTwicePercent = 0,
            Accepts = found => !ViolationSignature.AreSame(found, artifact.Violation!),
        };

        // An edit shifts the schedule, so the recorded faults get other schedules. It also moves the calls, so seeds draw new faults.
        var again = new SeedSource(1, planner: null) { CaseOf = seed => new RunCase(seed) { Plan = plan } };
        CampaignReport report = new Explorer(scenario, options with { Seeds = SeedsOfRecordedPlan }, again).Run(cancellation);
        if (report is { Violations: [], Accepted: [] })
        {
            options = options with { Seeds = _seeds.Count, Sweeps = Sweep.PlannerFor(scenario, artifact.Profile) };
            report = new Explorer(scenario, options, new SeedSource(1, options.Sweeps)).Run(cancellation);
        }

        cancellation.ThrowIfCancellationRequested();
        ViolationGroup? decisive = report.Violations.Concat(report.Accepted).FirstOrDefault();
        var analysis = new FailureAnalysis(scenario, artifact.Profile, _ => commands) { Abort = cancellation };
        return (AnswerOf(report), decisive is null ? null : analysis.Show(decisive.ForReport(commands, path: null)));
    }

    private FixAnswer AnswerOf(CampaignReport report) => report switch
    {
        { Violations: [var same, ..] } => FixAnswer.StillFails("a new search has found it again.", same.First.Class),
        { Accepted: [var other, ..] } =>
            FixAnswer.CannotTell($"another finding may have the same cause: {ViolationSignature.Of(other.First)}."),
        { Shortcoming: { } shortcoming } => FixAnswer.CannotTell($"{shortcoming}."),
        _ => _seeds.AnswerAfter($"none of {SeedsOfRecordedPlan + report.Runs + report.Sweeps} further runs shows it"),
    };
}
