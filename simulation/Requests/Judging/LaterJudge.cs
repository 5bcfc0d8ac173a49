using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>Considers the time after a trial. The references have not waited, so they lack what periodic work adds or deletes.</summary>
internal sealed class LaterJudge(RequestJudge judge, TrialResult trial)
{
    // A surplus that takes more sizes than this comes from periodic work.
    private const int SizesMax = 2;

    private Effect Once => judge.Expected.Once;

    private Effect Early => field ??= Read(trial.First);

    private Effect Missing => Once.Without(Early);

    private Effect Unfinished => Early.Without(Once);

    /// <summary>Returns null if the difference ends. A worker that ends elsewhere, or a client's retry, gives another verdict.</summary>
    public RequestVerdict? Revise(RequestVerdict verdict)
    {
        RequestOutcome[] states = [.. trial.Later.Select(Related)];
        bool isPeriodic = states.Select(state => Read(state).Beyond(Once).Parts.Count).Distinct().Count() > SizesMax;
        foreach (RequestOutcome state in states)
        {
            RequestOutcome byWorker = trial.First with { Rows = state.Rows, Effects = state.Effects };
            Effect effect = Read(byWorker);
            bool isResumed = trial.Second is null && !Missing.IsEmpty && HasProgressed(effect, isPeriodic);
            TrialResult moment = trial.Second is null ? new(trial.Trial, byWorker) : new(trial.Trial, trial.First) { Second = state };
            if ((isResumed && IsComplete(effect, isPeriodic))
                || judge.JudgeMoment(moment with { IsResumed = isResumed }, testFailure: null) is not { } then)
            {
                return null;
            }

            verdict = (isResumed && !isPeriodic) || (!then.IsError && Read(state).Is(Once)) ? then : verdict;
        }

        return verdict;
    }

    private bool HasProgressed(Effect effect, bool isPeriodic) => isPeriodic ? !Unfinished.Has(effect.Contains)
        : effect.Without(Early).Has(part => Missing.At(part).Any()) || (IsRemoved(effect) && Missing.Beyond(Unfinished).IsEmpty);

    private bool IsRemoved(Effect effect) => Unfinished.HasOnly(part => part.IsInsertion && !effect.At(part).Any());

    // A finished job may be deleted between two observations. Its other changes then show that it was done.
    private bool IsComplete(Effect effect, bool isPeriodic) => isPeriodic ? Once.Without(effect).IsEmpty
        : IsRemoved(effect) && !effect.IsEmpty && effect.Is(Once.Where(part => !Unfinished.At(part).Any()));

    private Effect Read(RequestOutcome outcome) => judge.Expected.Reader.Read(judge.WithoutStart(outcome, trial.Trial));

    private RequestOutcome Related(RequestOutcome later)
    {
        RequestOutcome early = trial.Second ?? trial.First;
        return later with
        {
            Rows = [.. later.Rows.Where(row => judge.IsUsual(row.Table) || early.Rows.Any(one => one.Table == row.Table))],
            Effects = [.. later.Effects.Where(call => judge.IsUsual(call.Effect!) || early.Effects.Any(one => one.Effect == call.Effect))],
        };
    }
}
