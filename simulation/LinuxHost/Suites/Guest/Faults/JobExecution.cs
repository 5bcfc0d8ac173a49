using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Connects a <see cref="SearchJob"/> with the ways in which requests arrive, and adds its report to the run's result.</summary>
internal sealed class JobExecution
{
    private readonly ObservedProcess _process;
    private readonly HeldRequest[] _targets;
    private readonly HostStarts _starts;
    private readonly HandlerRequests? _handlers;

    private JobExecution(ObservedProcess process, SearchJob job)
    {
        _process = process;
        _targets = job switch
        {
            BatchJob batch => [.. batch.Items.Select(item => new HeldRequest(process, item.Test, item.Job))],
            RequestJob single => [new HeldRequest(process, process.Session.Run.Tests[^1].Name, single)],
            _ => [],
        };
        process.Hosts.Watch();
        process.Session.Starting += new WebRequests(process, _targets).Watch;

        // Only HTTP requests share a run.
        HeldRequest? target = _targets.FirstOrDefault();
        if (HasTestCode && target?.Plan is null or { IsDirect: true, IsHandler: false })
        {
            new DirectRequests(process, target).Watch();
        }

        _handlers = HasTestCode && target?.Plan is null or { SeesHandlers: true } ? new HandlerRequests(process, target) : null;
        _starts = new HostStarts(process, target);

        // Until an HTTP request is held, no verdict needs the origin of a call.
        process.Calls.Origins.KnowsLoops = target?.Plan is { SeesHandlers: false, IsDirect: false, Shortcuts: var shortcuts }
            && shortcuts.HasFlag(Shortcuts.FewerHooks);
    }

    private bool HasTestCode => _process.Session.Engine is null;

    /// <summary>Call before the process starts.</summary>
    public static void Attach(ObservedProcess process, SearchJob job)
    {
        // The first use of the kinds formats their names, which must not happen in a thread of the program.
        _ = TrialKinds.All;
        var execution = new JobExecution(process, job);
        process.Observer.Intercept = execution.OnCall;
        process.Session.Contribute(result => result with { Report = execution.ReportOf(job, result) });
    }

    private bool OnCall(ThreadCall call, object? subject) => call switch
    {
        ThreadCall.SaveContext => _process.SharedContexts.OnSave(subject!),
        ThreadCall.BeginHost or ThreadCall.EndHost => _starts.OnCall(call, subject),
        ThreadCall.StopServer => _process.Hosts.OnCall(call, subject),
        ThreadCall.OpenConnection => _process.OnOpening(subject!),

        // A test may assert the cost of a password hash, but no assertion counts in a batch.
        ThreadCall.ChooseHashCost => !HasTestCode || _process.Session.Run.IsBatch,
        ThreadCall.CallFake => _process.Fakes.Note(subject!),
        ThreadCall.UseMemoryStore or ThreadCall.ExpectTransaction => _process.Calls.Memory.OnCall(call, subject),
        _ => _handlers?.OnCall(call, subject) == true,
    };

    private JobReport ReportOf(SearchJob job, TestRunResult result) => (job, _targets) switch
    {
        (BatchJob, var items) => new BatchReport([.. items.Select(static item => item.Screening?.Report())]),
        (ScreenJob, [var held]) => held.Screening?.Report() ?? new ScreenReport { Gaps = held.Gaps.All },
        (ConfirmJob, [var held]) => new ConfirmReport(held.Result ?? held.UnfinishedTrialOf(result))
        {
            Urls = held.Urls,

            // A later request that meets the broken connection fails the test too, and shows no defect.
            IsJudgedByTest = held.HasTestContinued && !_process.Requests.HasServerError,
            Gaps = held.Gaps.All,
        },
        _ => _process.Requests.Report(_process.Calls),
    };
}
