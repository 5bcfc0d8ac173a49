using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search.Screenings;

/// <summary>Decides whether a new host of the test's factory is like a new process, so that faults explain all differences.</summary>
/// <param name="application">The application.</param>
/// <param name="trials">Executes the controls. It has all references.</param>
internal sealed class NewHostCheck(IApplication application, RestoredTrials trials)
{
    private readonly RequestJudge _judge = new(trials.Plan);

    /// <summary>Returns the result of <see cref="RequestTrial.IdleRestart"/>, or else null, and leaves a gap.</summary>
    public TrialResult? Execute()
    {
        GapLog gaps = application.Gaps;
        gaps.OfHosts = application.Status.NewHostObstacle;
        if (gaps.OfHosts is not null || !_judge.Expected.Repeats)
        {
            return null;
        }

        // These gaps are noted first, so that they are reported even if the new host ends the process.
        gaps.OfHosts = RequestGaps.NewHostFails;
        gaps.Freeze();
        int databases = application.Status.Databases;
        TrialResult restart = trials.Try(RequestTrial.IdleRestart);
        if (application.Status.HasNewHostFailed)
        {
            return null;
        }

        if (restart.First.Status != _judge.Expected.Alone.Status)
        {
            gaps.OfHosts = RequestGaps.RepetitionRefused(restart.First.Status);
            return null;
        }

        RequestOutcome? next = KeepsRows(restart) ? trials.Try(new RequestTrial(Reference.Once)).First : null;
        if (next is null || application.Status.Databases != databases)
        {
            gaps.OfHosts = RequestGaps.StartChangesData;
            return null;
        }

        if (!IsUsual(_judge, next))
        {
            gaps.OfHosts = RequestGaps.NewHost(next.Status == restart.First.Status ? "has another effect" : $"answers {next.Status}");
            return null;
        }

        gaps.OfHosts = null;
        gaps.Unfreeze();
        return restart;
    }

    /// <summary>Whether the worker does the work of two waiting copies separately. It may also combine or refuse them.</summary>
    public bool AllowsBacklog(RequestTrial trial) =>
        _judge.OfBacklog() is { } twice && !twice.Expected.Once.Is(_judge.Expected.Once)
        && trials.Try(new RequestTrial(new BacklogDelayTrial()) { Call = trial.Call, IsBackground = true }).First is var both
        && both.OtherStatus == both.Status && IsUsual(twice, both);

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
