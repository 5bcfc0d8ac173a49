using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Trials;

namespace SimGraph.Tests.Rules.Search;

/// <summary>Executes the runs of a real search on a <see cref="FakeApplication"/>. Each route has a test of its own name.</summary>
internal sealed class FakeSuite(params string[] faulty)
{
    public TrialSearch Search { get; init; } = new(new TrialSearchOptions());

    /// <summary>The route that sells nothing in a batch.</summary>
    public string? ClosedInBatch { get; init; }

    /// <summary>After how many of its items a batch ends.</summary>
    public int ReachedItems { get; init; } = int.MaxValue;

    /// <summary>Changes the report of each item of a batch.</summary>
    public Func<ScreenReport, ScreenReport> AtItem { get; init; } = static report => report;

    /// <summary>Whether a request that has a run of its own is not reached there.</summary>
    public bool FailsAlone { get; init; }

    /// <summary>Whether no confirmation has a finding.</summary>
    public bool RefutesSuspects { get; init; }

    /// <summary>The only route that has changed since an earlier search; null if there was no such search.</summary>
    public string? Edited { get; init; }

    public List<SearchRun> Runs { get; } = [];

    /// <summary>All screened trials, in their order.</summary>
    public List<(string Route, RequestTrial Trial)> Trials { get; } = [];

    public IEnumerable<string> Findings =>
        Search.Explain().Select(static one => $"{one.Finding!.Verdict.Rule.Name} {one.Run.Job.Plan.Route}");

    public FakeSuite Observe(string[] routes, bool areLast = true)
    {
        Search.Add(Array.ConvertAll(routes, TestOf), areLast);
        return this;
    }

    public FakeSuite Run(Pass lastPass = Pass.Last)
    {
        while (Search.Next(lastPass) is { } run)
        {
            Runs.Add(run);
            JobResult result = run.Job switch
            {
                ScreenJob when FailsAlone => new JobResult(null),
                ScreenJob screen => new JobResult(Screen(screen, isClosed: false)),
                BatchJob batch => new JobResult(new BatchReport([.. batch.Items.Select(Visit)])),
                _ => Confirm((ConfirmJob)run.Job),
            };
            run.Complete(result with { IsReused = Edited is not null && !run.Tests.Contains(Edited) });
        }

        return this;
    }

    private ObservedTest TestOf(string route)
    {
        var plan = new RequestPlan { Route = Route.Parse(route) };
        var request = new ObservedRequest(0, plan.Route)
        {
            Test = route,
            Status = 200,
            Message = new("POST", $"http://localhost{plan.Route.Pattern}", [], string.Empty),
            Calls = new FakeApplication(plan, faulty).Execute(new(Reference.Once), plan).First.Calls,
        };
        return new ObservedTest(route, new ObserveReport { Requests = [request] });
    }

    private ScreenReport? Visit((string Test, ScreenJob Job) item, int index) =>
        index < ReachedItems ? AtItem(Screen(item.Job, item.Test == ClosedInBatch)) : null;

    private ScreenReport Screen(ScreenJob job, bool isClosed)
    {
        var screening = new Screening(job, new FakeApplication(job.Plan, faulty) { IsClosed = isClosed });
        screening.Execute();
        ScreenReport report = screening.Report();
        Trials.AddRange(report.Trials.Select(one => ($"{job.Plan.Route}", one.Trial)));
        return report;
    }

    private JobResult Confirm(ConfirmJob job)
    {
        var report = new ConfirmReport(new FakeApplication(job.Plan, faulty).Confirm(job));
        return new JobResult(report) { Finding = RefutesSuspects ? null : job.Judge(report, testFailure: null) };
    }
}
