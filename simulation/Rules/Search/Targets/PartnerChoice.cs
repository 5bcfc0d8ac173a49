using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Search.Targets;

/// <summary>The requests of other routes with which a request overlaps, and the gaps for those that are left out.</summary>
internal sealed class PartnerChoice
{
    private readonly List<CoverageGap> _gaps = [];

    /// <param name="candidates">The requests that may disturb it, the likeliest first.</param>
    public PartnerChoice(IReadOnlyList<RequestTarget> candidates)
    {
        RequestTarget[] sendable = [.. candidates.Where(static one => !one.Request.OmitsBody).DistinctBy(static one => one.Request.Route)];
        if (candidates.ExceptBy(sendable.Select(static one => one.Request.Route), static one => one.Request.Route).Any())
        {
            _gaps.Add(CheckLimits.PartnerBodyBytes.Gap);
        }

        Chosen = CheckLimits.Partners.Allows(sendable.Length, _gaps.Add) ? sendable : sendable[..CheckLimits.Partners.Max];
    }

    public IReadOnlyList<RequestTarget> Chosen { get; }

    /// <summary>See <see cref="RelatedRequests"/>.</summary>
    public IReadOnlyList<RequestMessage> Related { get; init; } = [];

    public IEnumerable<RequestMessage> Messages => Chosen.Select(static one => one.ToPartner()).Concat(Related);

    public IReadOnlyList<CoverageGap> Gaps => _gaps;
}
