using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Tests.Rules.Judging;

namespace SimGraph.Tests.Rules.Search;

/// <summary>
/// A shop with one row of stock. Each route reads the count and sells one item. A faulty route writes back what it has computed, and a
/// sound one subtracts in its statement. A request is an iterator that pauses before each call, so overlaps need no threads.
/// </summary>
internal sealed class FakeApplication(RequestPlan held, string[] faulty) : IApplication
{
    private const int Stock = 50;

    private readonly List<ObservedCall> _calls = [];
    private int _count = Stock;
    private long _step;

    /// <summary>Whether its requests only read, as they may after other tests.</summary>
    public bool IsClosed { get; init; }

    /// <summary>It refuses all requests but the first that have not waited this long.</summary>
    public TimeSpan RateWindow { get; init; }

    /// <summary>The number of requests that it still admits, however long they wait.</summary>
    public int Permits { get; set; } = int.MaxValue;

    /// <summary>The status of a request without a permit.</summary>
    public int Refusal { get; init; } = Statuses.TooManyRequests;

    public RequestMessage? Request => null;

    public ApplicationStatus Status => new() { Steps = _step };

    public GapLog Gaps { get; } = new(static () => []);

    public IdleHost Idle => new(TimeSpan.Zero);

    public bool Supports(RequestTrial trial) =>
        trial is { Kind: OverlapTrial or CallFailureTrial, UsesReplica: false, Hold: LongHold.None };

    public bool Enter(TrialState? state) => state is null;

    public TrialResult Execute(RequestTrial trial, RequestPlan plan)
    {
        _calls.Clear();
        if ((_step > 0 && plan.Cooldown < RateWindow) || --Permits < 0)
        {
            return new TrialResult(trial, TakeOutcome(Refusal));
        }

        Route partner = trial.Partner is { } index ? plan.Partners[index].Route : held.Route;
        using IEnumerator<ObservedCall> request = Sell(held.Route, CallOwners.Request), other = Sell(partner, CallOwners.Other);
        (var first, var second) = trial.IsOfPartner || trial.Kind == Reference.PartnerFirst ? (other, request) : (request, other);
        RunUntil(first, trial.Call, trial.Kind.Fault);
        if (trial.Kind is OverlapTrial && --Permits < 0)
        {
            RunUntil(first);
            return new TrialResult(trial, TakeOutcome(200) with { OtherStatus = Refusal }) { IsInjected = true };
        }

        if (trial.Kind is OverlapTrial)
        {
            int heldCall = _calls.Count - 1;
            RunUntil(second, trial.SecondSwitch?.Call, MachineFaultKind.Hold);
            _calls[heldCall] = _calls[heldCall] with { ReleaseStep = _step };
            RunUntil(first);
            RunUntil(second);
            return new TrialResult(trial, TakeOutcome(200) with { OtherStatus = 200 }) { IsInjected = true };
        }

        bool hasFailed = trial.Kind is CallFailureTrial;
        var result = new TrialResult(trial, TakeOutcome(hasFailed ? 500 : 200)) { IsInjected = hasFailed };
        if (trial.Kind == Reference.Once)
        {
            return result;
        }

        RunUntil(second);
        return result with { Second = TakeOutcome(200) };
    }

    public TrialResult? Confirm(ConfirmJob job) => Enter(job.Plan.State) ? Execute(job.Trial, job.Plan) : null;

    public TrialResult? FindStandstill(TrialResult latest) => null;

    public StateHints ReadHints() => new();

    public bool RestoreRows()
    {
        _count = Stock;
        return true;
    }

    public bool DropCreatedTables() => false;

    private static ObservedCall Call(string sql, int owner) =>
        JudgedRequest.Call(sql, owner: owner) with { Faults = [MachineFaultKind.Hold, MachineFaultKind.RequestLost] };

    private IEnumerator<ObservedCall> Sell(Route route, int owner)
    {
        yield return Call("SELECT count FROM stock", owner);
        int read = _count;
        bool isFaulty = faulty.Contains($"{route}");
        yield return Call(isFaulty ? "UPDATE stock SET count = ?" : "UPDATE stock SET count = count - ?", owner);
        _count = IsClosed ? _count : (isFaulty ? read : _count) - 1;
        yield return Call("SELECT name FROM stock", owner) with { Faults = [MachineFaultKind.Hold] };
    }

    private void RunUntil(IEnumerator<ObservedCall> request, string? call = null, MachineFaultKind? fault = null)
    {
        bool isReached = false;
        while (!isReached && request.MoveNext())
        {
            isReached = request.Current.Name == call;
            _calls.Add(request.Current with { Step = ++_step, Fault = isReached ? fault : null });
        }
    }

    private RequestOutcome TakeOutcome(int status)
    {
        var row = new RowChange("stock", "1") { Kind = RowChangeKind.Updated, Columns = [new("count", $"{Stock}", $"{_count}")] };
        var outcome = new RequestOutcome(status) { Calls = [.. _calls], Rows = _count == Stock ? [] : [row] };
        _calls.Clear();
        return outcome;
    }
}
