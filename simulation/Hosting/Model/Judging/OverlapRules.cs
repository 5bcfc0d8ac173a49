using SimGraph.Hosting.Model.Requests;
using static SimGraph.Hosting.Model.Judging.RequestVerdict;

namespace SimGraph.Hosting.Model.Judging;

/// <summary>Overlapping requests equal some sequence of them. A request that is refused may be missing from that sequence.</summary>
internal sealed class OverlapRules(Expectation expected, TrialResult trial)
{
    private const string SerializationFailure = "40001";

    private readonly Effect _effect = expected.Reader.Read(trial.First);
    private readonly int[] _statuses = [trial.First.Status, trial.First.OtherStatus ?? trial.First.Status];

    private bool IsPair => trial.Trial.Partner is not null;

    private bool AcceptsTooMany =>
        expected.Orders.All(order => StatusesOf(order).Count(Statuses.IsSuccess) < _statuses.Count(Statuses.IsSuccess));

    // A second request undoes the first, as with a button for "follow". The data is then consistent after either number of them.
    private bool TogglesOnce => !IsPair && _effect.Is(expected.Once) && expected.Reader.Read(expected.Orders[0].Second!).Undoes(_effect);

    public RequestVerdict? Judge()
    {
        if (expected.Orders.Length < (IsPair ? 2 : 1))
        {
            return null;
        }

        Effect nearest = AllowedEffects().MinBy(allowed => allowed.DifferenceTo(_effect).Parts.Count)!;
        Effect difference = nearest.DifferenceTo(_effect);
        if (difference.IsEmpty)
        {
            return JudgeStatuses();
        }

        bool isSurplus = nearest.Without(_effect).IsEmpty;
        string? doubt = expected.IsBackground(difference) && !AcceptsTooMany ? "background work may combine or repeat these changes" : null;
        doubt ??= TogglesOnce ? "both clients want the same state" : null;
        RequestRule rule = difference.HasOnlyCalls && isSurplus && !IsPair ? RequestRule.Resent : RequestRule.Overlap;
        return expected.Weigh(Unless(rule, doubt), difference, fitsLog: !AcceptsTooMany);
    }

    private static int[] StatusesOf(TrialResult order) => [order.First.Status, order.Second!.Status];

    private IEnumerable<Effect> AllowedEffects()
    {
        (bool isRefused, bool isOtherRefused) = (!Statuses.IsSuccess(_statuses[0]), !Statuses.IsSuccess(_statuses[1]));
        foreach (TrialResult order in expected.Orders)
        {
            yield return expected.Reader.Read(order.Second!);
            bool isSecondRefused = order.Trial.Kind == TrialKind.PartnerFirst ? isRefused : isOtherRefused;
            if (isSecondRefused || (!IsPair && isRefused))
            {
                yield return expected.Reader.Read(order.First);
            }
        }

        if (isRefused && isOtherRefused)
        {
            yield return new Effect([]);
        }
    }

    private RequestVerdict? JudgeStatuses()
    {
        int[] usual = [.. expected.Orders.SelectMany(StatusesOf)];

        // Two deletions of one row may both succeed. But if each request excludes the other, one client has been misled.
        if (AcceptsTooMany && !usual.Contains(Statuses.NotFound))
        {
            bool hasWinner = IsPair && !expected.Orders.All(order => expected.Reader.Read(order.Second!).Is(_effect));
            return hasWinner ? Error(RequestRule.Overlap)
                : Unless(RequestRule.OverlapStatus, "both clients may believe that they were first");
        }

        bool isSerializable = trial.First.Calls.Any(static call =>
            call is { IsError: true, Answer: { } answer } && answer.Contains(SerializationFailure, StringComparison.Ordinal));
        bool fails = _statuses.Except(usual).Any(static status => Statuses.IsServerError(status) && !Statuses.InvitesRetry(status));
        return fails && !isSerializable ? Unless(RequestRule.OverlapStatus, "clients repeat a failed request") : null;
    }
}
