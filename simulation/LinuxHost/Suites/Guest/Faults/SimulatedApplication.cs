using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Guest.Hosts;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

// Screening runs inside Caller.Unsimulated, like all logic of the simulator, so that its caches cannot change the run. Each method here
// leaves that scope for as long as it talks to the application.

/// <summary>
/// An application in the simulator. Create it on a thread of the program, and use it there inside <c>Caller.Unsimulated</c>.
/// </summary>
internal sealed class SimulatedApplication(ObservedProcess process, HeldRequest held, RequestCopies copies) : IApplication
{
    // These fill the lazy tables of the application, which must not count as its static state.
    private const int FirstReferences = 2;

    // A timestamp with whole seconds must differ between two references.
    private static readonly TimeSpan ReferencePause = TimeSpan.FromSeconds(1);

    private readonly CapturedProgram _program = Caller.CaptureProgram();
    private readonly CopyTrials _trials = new(process, held, copies);
    private readonly FurtherRequests _further = new(process, held, copies);
    private readonly StackShortcuts _stacks = new(process.Calls.Origins);
    private StaticState? _statics;
    private StateHints _hints = new();

    public RequestMessage? Request => copies.Original;

    public GapLog Gaps => held.Gaps;

    public IdleHost Idle => held.Background.Idle;

    public ApplicationStatus Status => new()
    {
        Steps = process.World.Scheduler.Steps,
        Databases = process.Rows.Databases,
        SharesContext = process.SharedContexts.Exist,
        HasHostStopped = copies.HasHostStopped,
        NewHosts = copies.Hosts.Starts,
        HasNewHostFailed = copies.Hosts.HasFailed,
        NewHostObstacle = copies.Hosts.Original.Factory is null ? RequestGaps.NoFactory : StaticGap,
    };

    private CoverageGap? StaticGap => _statics?.Field is { } name ? RequestGaps.StaticState(name) : null;

    public bool Supports(RequestTrial trial) => true;

    public bool Enter(TrialState? state) => _program.Run(() =>
    {
        _hints = _hints with { EarlierCalls = process.Calls.Calls };
        return _trials.Enter(state);
    });

    public TrialResult Execute(RequestTrial trial, RequestPlan plan)
    {
        held.Plan = plan;
        _stacks.Prepare(trial, plan);
        if (trial.Kind is Reference)
        {
            _program.Run(() => process.Sleep(ReferencePause));
        }

        if (plan.References.Count < FirstReferences)
        {
            return _program.Run(() => ExecuteWithHints(trial));
        }

        WatchStatics();
        return _program.Run(() => _trials.Execute(trial));
    }

    public TrialResult? Confirm(ConfirmJob job)
    {
        _program.Run(() => _trials.Confirm(job));
        return held.Result;
    }

    public TrialResult? FindStandstill(TrialResult latest) => _program.Run(() => _further.FindStandstill(latest));

    public StateHints ReadHints() => _hints with { Timers = [.. CoreLibrary.DurationsOfTimers(process.Hosted.Processor)] };

    public bool RestoreRows() => _program.Run(() =>
    {
        bool isRestored = process.Rows.Restore();
        if (isRestored && process.Calls.IsBusy)
        {
            held.Background.AwaitQuiet();
        }

        return isRestored;
    });

    public bool DropCreatedTables() => _program.Run(process.Rows.DropCreatedTables);

    private TrialResult ExecuteWithHints(RequestTrial reference)
    {
        process.Observer.Called += NoteLocalTime;
        TrialResult result = _trials.Execute(reference);
        process.Observer.Called -= NoteLocalTime;
        _hints = held.Plan.References is [] ? _hints with { Lifetimes = process.Rows.Lifetimes() } : _hints;
        return result;
    }

    private void NoteLocalTime(ThreadCall call, object? subject)
    {
        if (call == ThreadCall.UseClock && subject is not null)
        {
            _hints = _hints with { UsesLocalTime = true };
        }
    }

    // Only new hosts are affected by static state, and earlier passes start none.
    private void WatchStatics()
    {
        if (_statics is null && held.Job is ScreenJob { Pass: >= Pass.Third })
        {
            _statics = new StaticState(process.Calls, process.Code.IsOfApplication);
            _statics.Watch();
        }
    }
}
