using System.Globalization;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class StaleRead : RequestRule
{
    public override string Name => "stale-read";

    public override string Claim => "The next read answers as a host with empty caches does.";

    public override string Predicate => "keeps a stale answer";

    public override string Repair =>
        "Invalidate the entry after every write, and discard a load that began before that, for example by a version.";

    public override bool IsOfDesign => true;

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Trial is not { Second: { } next, Fresh: { } fresh } || !IsStale())
        {
            return Judgement.Sound;
        }

        // An answer that changes in any way, also because a token expires, does not show that the entry stays.
        RequestOutcome? renewed = evidence.Trial.Later.FirstOrDefault(later => Differ(next, later));
        long minutes = ((renewed?.ClockTicks - next.ClockTicks) / TimeSpan.TicksPerMinute) ?? 0;
        string condition = renewed is not null && !Differ(renewed, fresh)
            ? string.Create(CultureInfo.InvariantCulture, $"clients accept it until it expires, within {minutes} minutes")
            : "the entry expires";
        return Judgement.Error().Unless(renewed is not null || !evidence.Trial.HasWaited, condition) with
        {
            Observation = $"The next answer is {Describe(next, fresh)}. With empty caches, it is {Describe(fresh, next)}.",
            SharedCause = $"{Name} {evidence.Expected.Plan.Route}",
        };

        // A value that the writer has put into the cache may only have another format.
        bool IsStale() => next.Status != fresh.Status
            || Surplus(next, fresh).Except(Surplus(next, evidence.Trial.First)).Any()
            || Surplus(fresh, next).Intersect(Surplus(fresh, evidence.Trial.First))
                .ExceptBy(Surplus(next, fresh).Select(static cell => cell.Name), static cell => cell.Name).Any();

        Cell[] Surplus(RequestOutcome one, RequestOutcome other) => evidence.Expected.Answers.Compare(one.Answer, other.Answer);

        bool Differ(RequestOutcome one, RequestOutcome other) =>
            one.Status != other.Status || Surplus(one, other) is not [] || Surplus(other, one) is not [];

        string Describe(RequestOutcome one, RequestOutcome other) =>
            $"{one.Status}{EffectText.Of(Surplus(one, other), Surplus(other, one))}";
    }
}
