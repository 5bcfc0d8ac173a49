namespace SimGraph.Rules.Outcomes;

/// <summary>Adapts a request and its partner to each other, so that they meet in the same rows.</summary>
internal static class PairMessages
{
    /// <summary>The first number for <see cref="RequestValues.WithFresh"/> that neither of the two uses.</summary>
    public const int FirstSpareKey = 2;

    // Above the keys that tests usually choose.
    private const int FirstSwapKey = 1000;

    /// <summary>Returns what one of the two sends; null for the request as it is.</summary>
    /// <param name="owner">One of the <see cref="CallOwners"/>.</param>
    /// <param name="original">The request, with its route.</param>
    /// <param name="partner">The partner.</param>
    /// <param name="test">The name of the request's test.</param>
    /// <param name="execution">Counts the trials and references.</param>
    public static RequestMessage? Of(int owner, RequestMessage original, RequestMessage partner, string test, int execution)
    {
        if (partner.Role == PartnerRole.Successor)
        {
            // Each execution has a key of its own, because the application may remember the earlier ones in memory, as a saga does.
            RequestMessage request = RequestValues.WithFresh(original, partner.Keys, FirstSwapKey + execution);
            return owner == CallOwners.Other ? RequestValues.WithKeyOf(partner, request) : request;
        }

        if (owner != CallOwners.Other)
        {
            return null;
        }

        if (partner.Role == PartnerRole.FreshCopy)
        {
            return RequestValues.WithFresh(original, partner.Keys, number: 1);
        }

        bool hasOwnRows = partner.Route == original.Route && partner.Origin?.Tests[^1] == test;
        return hasOwnRows ? partner : partner with { Url = partner.UrlWithKeysOf(original.Route, original.Url) };
    }
}
