using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Judging;

// A trial that waits is observed several times in the following hour. Each observation is judged like a trial of its own, and if one is
// sound, so is the trial: an outbox has sent its message, or a lease has expired and another worker has finished the job.
//
// The references have not waited, so they lack what periodic work adds or deletes in an hour. Only the tables of the request count
// therefore. If even their surplus keeps growing, it is periodic, and the only question is whether the missing changes have arrived.
/// <summary>Revises a verdict by the time after its trial.</summary>
internal sealed class LaterJudge(RequestJudge judge, TrialResult trial)
{
    // If the extra changes take more distinct sizes than this, they come from periodic work.
    private const int SizesMax = 2;

    private Effect Once => judge.Expected.Once;

    /// <summary>The effect before the wait.</summary>
    private Effect Early => field ??= Read(trial.First);

    private Effect Missing => Once.Without(Early);

    /// <summary>The changes that show that the work is under way, such as a job in the state "running".</summary>
    private Effect Unfinished => Early.Without(Once);

    /// <summary>
    /// Returns null if the difference disappears in time. A worker that ends in another state, or a client's retry, changes the verdict.
    /// </summary>
    public RequestVerdict? Revise(RequestVerdict verdict)
    {
        RequestOutcome[] states = [.. trial.Later.Select(WithoutOtherTables)];
        bool isPeriodic = states.Select(state => Read(state).Beyond(Once).Parts.Count).Distinct().Count() > SizesMax;
        return trial.Second is null ? FollowWorker(verdict, states, isPeriodic) : FollowRetries(verdict, states, isPeriodic);
    }

    private RequestVerdict? FollowWorker(RequestVerdict verdict, RequestOutcome[] states, bool isPeriodic)
    {
        foreach (RequestOutcome state in states)
        {
            RequestOutcome outcome = trial.First with { Rows = state.Rows, Effects = state.Effects };
            Effect effect = Read(outcome);
            bool isResumed = !Missing.IsEmpty && HasProgressed(effect, isPeriodic);
            if (isResumed && IsComplete(effect, isPeriodic))
            {
                return null;
            }

            var moment = new TrialResult(trial.Trial, outcome) { IsResumed = isResumed, HasWaited = trial.HasWaited };
            if (judge.JudgeMoment(moment, testFailure: null) is not { } then)
            {
                return null;
            }

            // The worker has taken the job up again, so the state in which it has left it is what counts.
            if (isResumed && !isPeriodic)
            {
                verdict = then;
            }
        }

        return verdict;
    }

    private RequestVerdict? FollowRetries(RequestVerdict verdict, RequestOutcome[] states, bool isPeriodic)
    {
        RequestOutcome? lateSuccess = Statuses.IsSuccess(trial.Second!.Status) ? null
            : states.FirstOrDefault(static state => Statuses.IsSuccess(state.Status));
        foreach (RequestOutcome state in states)
        {
            bool isLateSuccess = ReferenceEquals(state, lateSuccess);
            var moment = new TrialResult(trial.Trial, trial.First)
            {
                Second = state,
                HasWaited = trial.HasWaited,
                RetryMinutes = lateSuccess?.MinutesSince(trial.First),
            };
            if (judge.JudgeMoment(moment, testFailure: null) is not { } then)
            {
                return null;
            }

            // A lease has expired. The late retry may complete the work, but it may also do a part of it a second time.
            bool isCompleted = !then.IsError && Read(state).Is(Once);
            if (isCompleted || (isLateSuccess && !isPeriodic))
            {
                verdict = then;
            }
        }

        return verdict;
    }

    private bool HasProgressed(Effect effect, bool isPeriodic)
    {
        if (isPeriodic)
        {
            return !Unfinished.Has(effect.Contains);
        }

        bool hasFilledGap = effect.Without(Early).Has(part => Missing.At(part).Any());
        bool lackedOnlyItsState = Missing.Beyond(Unfinished).IsEmpty;
        return hasFilledGap || (lackedOnlyItsState && IsJobDeleted(effect));
    }

    // A finished job may be deleted between two observations. Its other changes then show that it was done.
    private bool IsComplete(Effect effect, bool isPeriodic)
    {
        if (isPeriodic)
        {
            return Once.Without(effect).IsEmpty;
        }

        return !effect.IsEmpty && IsJobDeleted(effect) && effect.Is(Once.Where(part => !Unfinished.At(part).Any()));
    }

    private bool IsJobDeleted(Effect effect) => Unfinished.HasOnly(part => part.IsInsertion && !effect.At(part).Any());

    private Effect Read(RequestOutcome outcome) => judge.Expected.Reader.Read(judge.WithoutStart(outcome, trial.Trial));

    private RequestOutcome WithoutOtherTables(RequestOutcome later)
    {
        RequestOutcome early = trial.Second ?? trial.First;
        HashSet<string?> changedEarly =
            [.. early.Rows.Select(static row => row.Table), .. early.Effects.Select(static call => call.Effect)];
        return later with
        {
            Rows = [.. later.Rows.Where(row => IsOfRequest(row.Table))],
            Effects = [.. later.Effects.Where(call => IsOfRequest(call.Effect!))],
        };

        bool IsOfRequest(string subject) => changedEarly.Contains(subject) || judge.IsUsual(subject);
    }
}
