using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

/// <summary>A call or its answer arrives after its caller has given up. For example, a payment succeeds after its timeout.</summary>
internal sealed class TimeoutTrial : HeldCallTrial
{
    // Just beyond the default timeouts of ADO.NET and of HttpClient.
    private static readonly TimeSpan DatabaseTimeout = TimeSpan.FromSeconds(35);
    private static readonly TimeSpan HttpTimeout = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);

    public override string Name => "Timeout";

    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        List<RequestTrial> trials = [];
        foreach (int owner in (int[])[CallOwners.Request, CallOwners.Background])
        {
            trials.AddRange(selection.At(owner, this, MayAnswerLate).Select(static trial => trial with { Part = CallPart.Answer }));
            trials.AddRange(selection.At(owner, this, static call => call is { Writes: true, Protocol.Role: ServerRole.Service }));
        }

        return trials.Where(static trial => trial.Occurrence == 0);
    }

    public override void Disturb(IHeldCall held)
    {
        TimeSpan limit = held.Call.Protocol.Role == ServerRole.Service ? HttpTimeout : DatabaseTimeout;

        // A request that has been answered already does not wait for this call, so its answer says nothing about the caller.
        bool isAwaited = !held.Trial.IsBackground && !held.IsAnswered;
        held.Wait(() => HasGivenUp(held, isAwaited), limit);
        held.Sleep(IHeldCall.ExecutionTime);
    }

    public override string Condition(ObservedCall? call, string? partner) => "a call times out";

    public override string Story(RequestTrial trial, ObservedCall call) =>
        $"the {(trial.Part == CallPart.Answer ? "answer" : "next call")} arrives after the caller's timeout";

    // A database reports a timeout like any other failure, so only a late commit adds a case. HttpClient reports it as a cancellation.
    private static bool MayAnswerLate(ObservedCall call)
    {
        bool isNewCase = call.Protocol.Role == ServerRole.Service || Transactions.Commits(call);
        return isNewCase && call.Faults.Contains(MachineFaultKind.AnswerLost);
    }

    private static bool HasGivenUp(IHeldCall held, bool isAwaited)
    {
        if (held.IsSentAgain || held.HasHostStopped)
        {
            return true;
        }

        return isAwaited && held.IsAnswered;
    }
}
