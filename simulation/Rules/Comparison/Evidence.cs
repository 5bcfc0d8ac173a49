using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Comparison;

// Rules and doubts see a trial only through this class, and it contains no opinion. It joins two things: what the request does without a
// fault (Expected), and what has happened in the trial. Both are reduced to effects, which omit generated keys and times.
//
// The effects are compared in one of two ways. Two overlapping requests may end like any of their sequences (Overlap). Every other trial
// should end like one request, or leave nothing (Fault). If effects cannot be compared, for example because a table is locked, both are
// null, and only the rules about answers and exceptions have something to check.
/// <summary>All that a rule or a doubt may look at.</summary>
internal sealed class Evidence
{
    /// <param name="expected">The executions without faults.</param>
    /// <param name="trial">A trial whose fault was injected.</param>
    /// <param name="testFailure">See <see cref="TestFailure"/>.</param>
    public Evidence(Expectation expected, TrialResult trial, string? testFailure)
    {
        (Expected, Trial, TestFailure) = (expected, trial, testFailure);
        Committed = expected.Reader.Read(trial.First);
        Answer = expected.Answers.KindOf(trial.First.Status, trial.First.Answer);

        // These trials change the data on purpose, and have rules of their own.
        bool hasOtherData = trial.Trial is { EndsWithRead: true } or { Kind: UndisturbedTrial };
        if (hasOtherData || !expected.CanCompare(trial) || trial.Outcomes().Any(static outcome => outcome.IsFatal))
        {
            return;
        }

        int sequencesNeeded = trial.Trial.Partner is null ? 1 : 2;
        if (Kind is not OverlapTrial)
        {
            Fault = new FaultEvidence(this);
        }
        else if (expected.Orders.Length == sequencesNeeded)
        {
            Overlap = new OverlapEvidence(this);
        }
    }

    public Expectation Expected { get; }

    public TrialResult Trial { get; }

    /// <summary>The message of a test that has received the trial's answer and failed, although it passes without the fault.</summary>
    public string? TestFailure { get; }

    /// <summary>The effect before any retry of the client.</summary>
    public Effect Committed { get; }

    /// <summary>How the answer differs from the usual one.</summary>
    public AnswerChange Answer { get; }

    /// <summary>Null for an overlap, and if effects cannot be compared.</summary>
    public FaultEvidence? Fault { get; }

    /// <summary>Null for other trials, and if effects cannot be compared.</summary>
    public OverlapEvidence? Overlap { get; }

    public TrialKind Kind => Trial.Trial.Kind;

    /// <summary>Null for the state that the test has left.</summary>
    public TrialState? State => Trial.Trial.State;

    /// <summary>The call that has got the fault; null if the trial has acted after the answer.</summary>
    public ObservedCall? FaultedCall => Trial.First.FaultedCall;

    public IEnumerable<ObservedCall> CallsAfterFault => Trial.First.Calls.SkipWhile(static call => call.Fault is null).Skip(1);

    /// <summary>The effect of one request without a fault.</summary>
    public Effect Once => Expected.Once;

    /// <summary>Whether the request is a method that the test calls directly. It has no status, and cannot be repeated.</summary>
    public bool IsDirect => Expected.Plan.IsDirect;

    /// <summary>Whether the fault has hit background work, and not the request itself.</summary>
    public bool IsBackground => Trial.Trial.IsBackground;

    /// <summary>Whether each execution without a fault has an answer, and leaves the host running.</summary>
    public bool UsuallyEnds => !Expected.Includes(static usual => usual.IsFatal);

    /// <summary>The exceptions of the request and of its retry.</summary>
    public IEnumerable<RequestError> Errors => Trial.Outcomes().SelectMany(static outcome => outcome.Errors);

    /// <summary>The first retry that has succeeded in the following hour, if the immediate one was refused.</summary>
    public RequestOutcome? LateSuccess
    {
        get
        {
            if (Trial.Second is not { } retry || Statuses.IsSuccess(retry.Status))
            {
                return null;
            }

            return Trial.Later.FirstOrDefault(static later => Statuses.IsSuccess(later.Status));
        }
    }

    /// <summary>Whether the client of a crashed request has repeated it for an hour without success.</summary>
    public bool StaysRefusedAfterCrash =>
        Trial is { Trial.Kind.KillsHost: true, HasWaited: true, Second: { } retry }
        && !Trial.Later.Append(retry).Any(static attempt => Statuses.IsSuccess(attempt.Status));

    /// <summary>Returns the name of a matching call that its server has executed more often than without the fault.</summary>
    public string? FindRepeatedCall(Func<ObservedCall, bool> matches)
    {
        ILookup<string, ObservedCall> usual = Expected.Alone.Calls.ToLookup(static call => call.Name);
        return Trial.First.Calls.Where(matches)
            .Where(static call => call is { IsError: false, Fault: not MachineFaultKind.RequestLost })
            .Where(call => usual.Contains(call.Name))
            .CountBy(static call => call.Name)
            .FirstOrDefault(count => count.Value > usual[count.Key].Count()).Key;
    }
}
