using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request fails only because time has passed, or ends differently across a change of the clocks. For example, a singleton keeps a
/// session that has expired, or a worker compares local times and skips the hour that occurs twice. It is an error if the request keeps
/// getting a server error, but succeeds on a new host. A refusal such as 410 is no finding.
/// </summary>
internal sealed class TimeDependence : RequestRule
{
    public override string Name => "time-dependence";

    public override string Claim => "A request still works after time has passed, and across a change of the clocks.";

    public override string Assumption => "A host runs for that long, and nothing outside the test renews what has expired.";

    public override string Predicate => "does not work as before";

    public override string Repair => "Renew what expires, and store and compare times in UTC.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new FixedOffset(), new ToleratedAnswer()];

    public override Breach? Check(Evidence evidence)
    {
        TrialResult trial = evidence.Trial;
        if (evidence.State is { ChangesClocks: true })
        {
            return CompareSequences(evidence);
        }

        if (evidence.State?.Kind != StateKind.Later || !Statuses.IsServerError(trial.First.Status) || trial.First.HasHostStopped)
        {
            return null;
        }

        // If a new host fails too, the data of the test may have expired, and only the status is wrong.
        bool isInMemory = trial.ControlsOf(ControlKind.NewHost) is [var fresh] && Statuses.IsSuccess(fresh.Status);
        return new Breach(isInMemory ? Harm.Defect : Harm.WrongAnswer)
        {
            Observation = $"It gets {trial.First.Status}, also when it is repeated.{(isInMemory ? " On a new host, it succeeds." : null)}",
            WrongAnswer = "a server error after that time, or another service renews the data before",
            Exception = evidence.Errors.LastOrDefault(),
        };
    }

    private static Breach? CompareSequences(Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        if (expected.Orders is not [{ Second: { } usual } order] || !expected.CanCompare(evidence.Trial))
        {
            return null;
        }

        RequestOutcome second = evidence.Trial.Second!;
        bool isAsOnOtherDays = evidence.Trial.ControlsOf(ControlKind.WithoutCause).Append(usual).Any(control => AreAlike(second, control));
        return isAsOnOtherDays || !AreAlike(evidence.Trial.First, order.First) ? null : new Breach
        {
            Observation = $"One copy runs just before the change, and one just after it. The second gets {Describe(second, usual)}\n"
                + $"On another day, it gets {Describe(usual, second)}",
            Exception = evidence.Errors.LastOrDefault(),
        };

        // The references have run on another date, so values may differ.
        bool AreAlike(RequestOutcome one, RequestOutcome other) => one.Status == other.Status && ShapeOf(one).SequenceEqual(ShapeOf(other));

        IEnumerable<string> ShapeOf(RequestOutcome one) => expected.Reader.Read(one).WithoutTimestamps().Parts
            .Select(static part => $"{part.Row?.Kind} {part.Name}").Order(StringComparer.Ordinal);

        string Describe(RequestOutcome one, RequestOutcome other) =>
            $"{one.Status}. Committed by both: {EffectText.Of(expected.Reader.Read(one), expected.Reader.Read(other))}.";
    }
}
