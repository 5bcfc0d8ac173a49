using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Planning;

/// <summary>Counts the repetitions of a request until one is refused, for example because the stock is empty.</summary>
/// <param name="trial">The probe of a <see cref="StateKind.Boundary"/>.</param>
/// <param name="plan">A plan with references.</param>
internal sealed class BoundaryProbe(RequestTrial trial, RequestPlan plan)
{
    private readonly RequestOutcome[] _usual =
        plan.References.First(one => one.Trial.Kind == Reference.Sequence && one.Trial.Partner == trial.State!.Partner).Outcomes();

    public int Successes { get; private set; }

    /// <summary>The status of the latest repetition.</summary>
    public int Status { get; private set; }

    public bool IsRefused { get; private set; }

    public bool Continues => !IsRefused && Successes < trial.State!.Count;

    /// <summary>Returns whether the repetition was accepted.</summary>
    public bool Add(RequestOutcome repetition)
    {
        (Status, IsRefused) = (repetition.Status, !IsAccepted(repetition));
        Successes += IsRefused ? 0 : 1;
        return !IsRefused;
    }

    /// <param name="again">After a refusal: the request with the rows of the test. A rate limit in memory refuses that too.</param>
    /// <param name="report">Receives the gap for such a limit.</param>
    public TrialResult Conclude(RequestOutcome? again, Action<CoverageGap> report)
    {
        var result = new TrialResult(trial, new RequestOutcome(Status)) { IsInjected = true };
        if (!IsRefused)
        {
            return result;
        }

        bool isInRows = Successes > 1 && again is not null && IsAccepted(again);
        if (Successes > 1 && !isInRows)
        {
            report(RequestGaps.LimitInMemory);
        }

        TrialState? found = isInRows ? trial.State! with { Count = Successes - 1, Refusal = Status } : null;
        return result with { Second = again, IsVoid = !isInRows, FoundState = found };
    }

    private bool IsAccepted(RequestOutcome outcome) =>
        Statuses.IsSuccess(outcome.Status) && StateChoice.HasUsualWrites(outcome.Calls, _usual);
}
