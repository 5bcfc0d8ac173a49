// A stop property is a scenario whose plan FsCheck generates from the seed, and whose failures FsCheck shrinks. So it gets the campaign,
// the recordings and the reports of every other scenario, in a test and in the commands.

using FsCheck;
using FsCheck.Fluent;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Testing;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>The scenario of a <see cref="StopTest"/>.</summary>
internal sealed class UserScenario<T>(string name, UserSubject<T> subject, Delegate create)
    : PlannedScenario<StopPlan>, IShrinkingScenario, IShrinkPasses, IDescribedTest
    where T : notnull
{
    private const int SampleSize = 100;

    private readonly Arbitrary<StopPlan> _plans = UserPlans.Of(subject);

    public override string Name => name;

    public override string Description => $"nothing outlives the stop of {subject.Name}";

    public override IReadOnlyList<string> RequiredProbes => [];

    /// <summary>Tells apart the rows of a theory, and the lambdas of one test, which the compiler numbers as in b__3_1.</summary>
    public ScenarioIdentity Identity { get; } =
        new(name, ScenarioIdentity.HashOf([create, subject.Options, create.Method.Name.Split('_')[^1]]));

    BuildIdentity IScenario.Build => BuildIdentity.Of(subject.Code);

    public override ScenarioOutcome Run(ScenarioRequest request, StopPlan plan) =>
        new(StopRun.Run(subject, plan, request), Identity.AddTo([new("plan", string.Join(' ', UserPlans.Describe(subject, plan)))]));

    public ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation) => loop.Run(this, cancellation);

    public long StepsMax(ShrinkLoop loop) => long.MaxValue;

    public void Apply(ShrinkLoop loop) => loop.Search(run =>
    {
        var failing = (StopPlan)loop.Smallest.Plan;
        RunResult passed = loop.First.Result with { Violation = null };
        IEnumerable<StopPlan> Simpler(StopPlan plan) => (plan == failing ? UserPlans.Earliest(plan) : []).Concat(_plans.Shrinker(plan));
        var check = new PropertyCheck<StopPlan>(Arb.From(Gen.Constant(failing), Simpler), plan => run(plan)?.Result ?? passed);
        return check.FindFailure(seed: 1, count: 1) is { } smallest && smallest.Plan != failing ? smallest.Plan : null;
    });

    public string DescribePlan(object plan) =>
        string.Join('\n', UserPlans.Describe(subject, (StopPlan)plan).Select(static (step, index) => $"{index + 1}. {step}"));

    public string DescribePass(CampaignReport report)
    {
        StopTestOptions<T> options = subject.Options;
        string Count(string counter, string noun) => UserPlans.Count(report.Counters.GetValueOrDefault(counter), noun);
        string?[] gaps =
        [
            subject.HasCalls ? null : "what calls start, and pending calls (set Call or Client)",
            subject.HasNetwork ? null : "network faults (set Client or Peers)",
            options.ConcurrentStops ? null : "a second stop (set ConcurrentStops)",
            options.StopsDuringStart || subject.Lifecycle.Start is not { CanWait: true } ? null
                : "a stop during the start (set StopsDuringStart)",
            !report.Counters.ContainsKey(UserCounters.Failed) ? null
                : $"connections and files in {Count(UserCounters.Failed, "plan")} whose fault made the component throw",
            !report.Counters.ContainsKey(UserCounters.NotStarted) ? null
                : $"the stop in {Count(UserCounters.NotStarted, "plan")} whose fault kept the start from returning",
            !report.Counters.ContainsKey(UserCounters.Exited) ? null
                : $"the stop in {Count(UserCounters.Exited, "plan")} whose process has ended {UserCounters.AtOnce}",
            "later stops (set RunTime)",
            PatchedRuntime.IsLoaded ? "races at the plain fields of packages" : "races between threads",
        ];
        string made = !subject.HasCalls ? ", but nothing has used it"
            : $", with {Count(UserCounters.Succeeded, "successful call")} and {Count(UserCounters.FailedCalls, "failed call")}";
        return $"{UserPlans.Count(report.Runs, "plan")} passed for {subject.Name} ({subject.Lifecycle}){made}. "
            + $"The latest stop came after at least {UserPlans.Time(UserCounters.LatestStopIn(report))}. "
            + $"Not checked: {string.Join("; ", gaps.OfType<string>())}.";
    }

    public string? DescribeShortcoming(CampaignReport report)
    {
        if (report.Runs == 0 || !subject.HasCalls || UserCounters.HasStopMetWork(report))
        {
            return null;
        }

        string cause = UserCounters.UsualFailureIn(report) is { } exception
            ? $"Without a fault, and before the stop, the first call threw {exception}"
            : "No call has ended before the stop. Call and Client must each make one request, and return.";
        string address = subject.Options.Client is null ? string.Empty : $"\nThe component's machine is '{subject.MachineName}'.";
        return $"In {UserPlans.Count(report.Runs, "plan")}, {UserCounters.NoCallSucceeded}.\n{cause}{address}";
    }

    protected override StopPlan Draw(PlanChoices choices, string profile) =>
        _plans.Generator.Sample(1, new Rnd((ulong)choices.Draw("stop", int.MaxValue)), SampleSize)[0];
}
