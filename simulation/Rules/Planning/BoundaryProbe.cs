using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Planning;

// A large stock would need too many requests. So the amount of the request, if its state has one, is doubled until it is refused, and is
// then halved until even the original amount is refused.
/// <summary>Counts the repetitions of a request until one is refused, for example because the stock is empty.</summary>
/// <param name="trial">The probe of a <see cref="StateKind.Boundary"/>.</param>
/// <param name="plan">A plan with references.</param>
internal sealed class BoundaryProbe(RequestTrial trial, RequestPlan plan)
{
    private readonly RequestOutcome[] _usual =
        plan.References.First(one => one.Trial.Kind == Reference.Sequence && one.Trial.Partner == trial.State!.Partner).Outcomes();

    private int _successes, _requests, _factor = 1, _largest = 1;
    private bool _isRefused, _grows = trial.State!.Amount is not null;

    /// <summary>The status of the latest repetition.</summary>
    public int Status { get; private set; }

    /// <summary>Returns whether it has ended with a refusal of the original amount.</summary>
    /// <param name="repeat">Sends a <see cref="TrialState.Repetition"/>, given its number and its factor.</param>
    public bool Execute(Func<int, int, RequestOutcome> repeat)
    {
        while (!_isRefused && _requests < trial.State!.Count && _factor <= Math.Max(trial.State.Scale, 1))
        {
            RequestOutcome repetition = repeat(_requests, _factor);
            Status = repetition.Status;
            bool isAccepted = IsAccepted(repetition);

            // A number that cannot even be doubled is no amount. One that multiplies the statements would make the next requests too slow.
            if (_grows && (isAccepted ? StatementsOf(repetition) > 4 * _usual.Max(StatementsOf) : _factor == 2))
            {
                break;
            }

            (_isRefused, _grows) = (!isAccepted && _factor == 1, _grows && isAccepted);
            (_requests, _successes, _largest) =
                isAccepted ? (_requests + 1, _successes + _factor, Math.Max(_largest, _factor)) : (_requests, _successes, _largest);
            _factor = isAccepted ? _factor * (_grows ? 2 : 1) : _factor / 2;
        }

        return _isRefused;

        static int StatementsOf(RequestOutcome outcome) => outcome.CallsOf(CallOwners.Request).Sum(static call => call.Statements.Count);
    }

    /// <param name="again">After a refusal: the request with the rows of the test. A rate limit in memory refuses that too.</param>
    /// <param name="report">Receives the gap for such a limit.</param>
    public TrialResult Conclude(RequestOutcome? again, Action<CoverageGap> report)
    {
        var result = new TrialResult(trial, new RequestOutcome(Status)) { IsInjected = true };
        if (!_isRefused)
        {
            return result;
        }

        // If the boundary is where the test has left the data, that state has been screened already.
        bool isNew = _successes > (trial.State!.IsEdited ? 0 : 1), isInRows = isNew && again is not null && IsAccepted(again);
        if (isNew && !isInRows)
        {
            report(RequestGaps.LimitInMemory);
        }

        TrialState? found =
            isInRows ? trial.State with { Count = _successes - 1, Refusal = Status, Scale = _largest > 1 ? _largest : 0 } : null;
        return result with { Second = again, IsVoid = !isInRows, FoundState = found };
    }

    private bool IsAccepted(RequestOutcome outcome) =>
        Statuses.IsSuccess(outcome.Status) && StateChoice.HasUsualWrites(outcome.Calls, _usual);
}
