using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>Decides whether a new host of the test's factory is like a new process, so that faults explain all differences.</summary>
/// <param name="run">A screening run with its references.</param>
/// <param name="hosts">Its hosts.</param>
/// <param name="execute">Executes a trial, and restores the rows.</param>
internal sealed class NewHostCheck(RequestRun run, Deployment hosts, Func<RequestTrial, TrialResult> execute)
{
    private readonly RequestJudge _judge = Caller.Unsimulated(() => new RequestJudge(run.Plan with { References = run.References }));

    /// <summary>Returns the result of <see cref="RequestTrial.IdleRestart"/>, or else null, and leaves a gap.</summary>
    public TrialResult? Execute()
    {
        run.HostGap = hosts.Original.Factory is null ? RequestGaps.NoFactory
            : run.Statics.Field is { } field ? Caller.Unsimulated(() => RequestGaps.StaticState(field)) : null;
        if (run.HostGap is not null || !_judge.Expected.Repeats)
        {
            return null;
        }

        // These remain if the new host ends the process.
        (run.HostGap, run.FrozenGaps) = (RequestGaps.NewHostFails, [.. run.Rows.Gaps, .. run.Calls.Gaps]);
        int databases = run.Rows.Databases;
        TrialResult restart = execute(RequestTrial.IdleRestart);
        if (hosts.HasFailed || restart.First.Status != _judge.Expected.Alone.Status)
        {
            return null;
        }

        RequestOutcome? next = Caller.Unsimulated(() => KeepsRows(restart)) ? execute(new RequestTrial(Reference.Once)).First : null;
        if (next is null || run.Rows.Databases != databases)
        {
            run.HostGap = RequestGaps.StartChangesData;
            return null;
        }

        if (!Caller.Unsimulated(() => IsUsual(_judge, next)))
        {
            run.HostGap = RequestGaps.NewHost(next.Status == restart.First.Status ? "has another effect" : $"answers {next.Status}");
            return null;
        }

        (run.HostGap, run.FrozenGaps) = (null, null);
        return restart;
    }

    /// <summary>Whether the worker does the work of two waiting copies separately. It may also combine or refuse them.</summary>
    public bool AllowsBacklog(RequestTrial trial) =>
        Caller.Unsimulated(_judge.OfBacklog) is { } twice && Caller.Unsimulated(() => !twice.Expected.Once.Is(_judge.Expected.Once))
        && execute(new RequestTrial(new BacklogDelayTrial()) { Call = trial.Call, IsBackground = true }).First is var both
        && both.OtherStatus == both.Status && Caller.Unsimulated(() => IsUsual(twice, both));

    private static Effect EffectOf(RequestJudge judge, RequestOutcome outcome) =>
        judge.Expected.Reader.Read(judge.WithoutStart(outcome, RequestTrial.IdleRestart));

    private static bool IsUsual(RequestJudge judge, RequestOutcome outcome) =>
        !outcome.IsFatal && outcome.Status == judge.Expected.Alone.Status && EffectOf(judge, outcome).Is(judge.Expected.Once);

    // A worker that repeats finished work after a start is a finding, and not a reset.
    private bool KeepsRows(TrialResult restart)
    {
        Effect usual = _judge.Expected.Once.Rows, after = EffectOf(_judge, restart.First).Rows;
        ObservedCall[] work = LaterWork.WritesOf(_judge.Expected.Alone);
        return !restart.First.HasUnknownRows && usual.Beyond(after).IsEmpty && after.DifferenceTo(usual).Tables.All(table =>
            restart.First.Calls.Where(call => call.Owner == CallOwners.Background && TableNames.IsWritten(table, call)).ToArray()
                is [_, ..] writes && writes.All(write => work.Any(known => (known.Name, known.Worker) == (write.Name, write.Worker))));
    }
}
