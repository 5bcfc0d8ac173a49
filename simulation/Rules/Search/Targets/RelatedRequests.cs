using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Search.Targets;

/// <summary>Finds the partners that are related to a request by their content: another on its route, and later ones with its key.</summary>
internal static class RelatedRequests
{
    // Two requests may share other values than their key, such as a version. Only screening sees which one is stored.
    private const int SharedValues = 4;

    // These headers describe the message or its transport. Any other may say who sends it.
    private static readonly string[] Impersonal =
        ["Accept", "Content-", "Correlation", "Date", "Host", "If-", "Request-Id", "Signature", "Trace", "Transfer-"];

    public static IEnumerable<RequestMessage> Of(RequestTarget target, IEnumerable<RequestTarget> all)
    {
        if (target.Request is not { Message: not null, OmitsBody: false })
        {
            return [];
        }

        RequestTarget[] others =
        [
            .. all.Where(other => other.Request is { Message: not null, OmitsBody: false } && !ReferenceEquals(other, target))
                .OrderBy(other => (other.Test != target.Test, other.Test.Class != target.Test.Class)),
        ];
        return OnSameRoute(target, others).Take(1).Concat(Successors(target, others).Take(SharedValues));
    }

    // Without credentials, the user is a part of the body. A request that the test sees refused may succeed if it comes first.
    private static IEnumerable<RequestMessage> OnSameRoute(RequestTarget target, RequestTarget[] others) =>
        from other in others
        where other.Request.Route == target.Request.Route
        let isOtherUser = !SenderOf(other).SequenceEqual(SenderOf(target))
        where other.Test == target.Test ? isOtherUser || IsOtherChange(other, target) : isOtherUser && Succeeds(other)
        orderby !Succeeds(other)
        select other.ToPartner() with { Role = isOtherUser ? PartnerRole.OtherUser : PartnerRole.Writer };

    // A deletion before the creation finds nothing, and of two PUTs the later one is meant to win.
    private static IEnumerable<RequestMessage> Successors(RequestTarget target, RequestTarget[] others) =>
        from later in others
        where later.Test == target.Test && later.Request.Number > target.Request.Number && Adds(target) && Adds(later)
        where later.Request.Route != target.Request.Route || (later.Request.Message!.Method == "POST" && IsOtherChange(later, target))
        from own in ValuesOf(later)
        join key in ValuesOf(target) on own.Value equals key.Value
        let isInPath = own.Place.StartsWith("path", StringComparison.Ordinal)
        where isInPath || own.Place == key.Place || RequestValues.IsDistinctive(own.Value)
        orderby later.Request.Number, !own.Value.Any(char.IsAsciiDigit), !isInPath, own.Value.Length descending
        select later.ToPartner() with { Role = PartnerRole.Successor, Keys = [key.Place], SharedKey = own.Place };

    private static IEnumerable<(string Place, string Value)> ValuesOf(RequestTarget one) => RequestValues.Of(one.Request.Message!)
        .OrderBy(static value => !value.Place.StartsWith("path", StringComparison.Ordinal)).DistinctBy(static value => value.Value);

    private static bool Adds(RequestTarget one) => Succeeds(one) && one.Request.Message!.Method is "POST" or "PUT" or "PATCH";

    private static bool Succeeds(RequestTarget one) => Statuses.IsSuccess(one.Request.Status);

    // Two different PUTs to one address are merely two versions of an edit.
    private static bool IsOtherChange(RequestTarget one, RequestTarget target) =>
        (one.Request.Message!, target.Request.Message!) is var (other, own) && target.Writes
        && (other.Url != own.Url || (other.Method == "POST" && other.Body != own.Body));

    private static IEnumerable<string> SenderOf(RequestTarget one) => one.Request.Message!.Headers
        .Where(static header => !Array.Exists(Impersonal, name => header.Split(':')[0].Contains(name, StringComparison.OrdinalIgnoreCase)))
        .Where(static header => !HttpConversation.IsIdempotencyKey(header)).Order(StringComparer.Ordinal);
}
