using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Comparison;

/// <summary>All that a rule may look at: a trial, and the executions without faults.</summary>
internal sealed class Evidence
{
    /// <param name="expected">The executions without faults.</param>
    /// <param name="trial">A trial whose fault has struck.</param>
    /// <param name="testFailure">The message of a test that has received the trial's answer, and that passes without the fault.</param>
    public Evidence(Expectation expected, TrialResult trial, string? testFailure)
    {
        (Expected, Trial, TestFailure) = (expected, trial, testFailure);
        Struck = trial.First.Calls.FirstOrDefault(static call => call.Fault is not null);
        Committed = expected.Reader.Read(trial.First);
        Answer = expected.Answers.KindOf(trial.First.Status, trial.First.Answer);
        if (!expected.CanCompare(trial) || Expectation.OutcomesOf(trial).Any(static outcome => outcome.IsFatal))
        {
            return;
        }

        if (trial.Trial.Kind is not OverlapTrial)
        {
            Fault = new FaultEvidence(this);
        }
        else if (expected.Orders.Length == (trial.Trial.Partner is null ? 1 : 2))
        {
            Overlap = new OverlapEvidence(this);
        }
    }

    public Expectation Expected { get; }

    public TrialResult Trial { get; }

    public string? TestFailure { get; }

    /// <summary>The call that has met the fault.</summary>
    public ObservedCall? Struck { get; }

    /// <summary>The effect before any retry of the client.</summary>
    public Effect Committed { get; }

    public AnswerKind Answer { get; }

    /// <summary>Null for an overlap, and if effects cannot be compared.</summary>
    public FaultEvidence? Fault { get; }

    /// <summary>Null for other faults, and if effects cannot be compared.</summary>
    public OverlapEvidence? Overlap { get; }

    public Effect Once => Expected.Once;

    public bool IsDirect => Expected.Plan.IsDirect;

    public bool IsBackground => Trial.Trial.IsBackground;

    /// <summary>Whether the fault has hit a cache or another service, without which many applications deliberately continue.</summary>
    public bool MayBeOptional => !Trial.Trial.Kind.ReplacesHost && Struck?.Protocol.Role is ServerRole.Cache or ServerRole.Service;

    /// <summary>Whether each execution without a fault has an answer, and leaves the host running.</summary>
    public bool UsuallyEnds => !Expected.Includes(static usual => usual.IsFatal);

    /// <summary>Whether the client of a crashed request has repeated it for an hour without success.</summary>
    public bool StaysRefused => Trial is { Trial.Kind: CrashTrial, HasWaited: true, Second: { } retry }
        && !Trial.Later.Append(retry).Any(static one => Statuses.IsSuccess(one.Status));

    public IEnumerable<RequestError> Errors => Expectation.OutcomesOf(Trial).SelectMany(static outcome => outcome.Errors);

    public IEnumerable<ObservedCall> CallsAfterFault => Trial.First.Calls.SkipWhile(static call => call.Fault is null).Skip(1);

    /// <summary>Returns the name of a matching call that has been executed more often than without the fault.</summary>
    public string? FindRepeatedCall(Func<ObservedCall, bool> matches)
    {
        ILookup<string, ObservedCall> usual = Expected.Alone.Calls.ToLookup(static call => call.Name);
        return Trial.First.Calls.Where(call => matches(call) && call is { IsError: false, Fault: not MachineFaultKind.RequestLost })
            .CountBy(static call => call.Name)
            .FirstOrDefault(count => usual.Contains(count.Key) && count.Value > usual[count.Key].Count()).Key;
    }
}
