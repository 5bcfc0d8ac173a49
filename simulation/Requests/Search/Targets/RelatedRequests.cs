using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Search.Targets;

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

    /// <summary>Returns a request as a partner, if another user sends it to the same route; else null.</summary>
    public static RequestMessage? OfOtherUser(RequestTarget target, RequestTarget other) =>
        Of(target, [other]).FirstOrDefault(static partner => partner.Role == PartnerRole.OtherUser);

    // Without credentials, the user is a part of the body. Two different PUTs of one user are merely two versions of an edit.
    private static IEnumerable<RequestMessage> OnSameRoute(RequestTarget target, RequestTarget[] others) =>
        from other in others
        where other.Request.Route == target.Request.Route
        let isOtherUser = !SenderOf(other).SequenceEqual(SenderOf(target))
        where isOtherUser || (other.Test == target.Test && IsOtherPost(other, target))
        select other.ToPartner() with { Role = isOtherUser ? PartnerRole.OtherUser : PartnerRole.Writer };

    // A deletion before the creation finds nothing, and of two PUTs the later one is meant to win.
    private static IEnumerable<RequestMessage> Successors(RequestTarget target, RequestTarget[] others) =>
        from later in others
        where later.Test == target.Test && later.Request.Number > target.Request.Number && Adds(target) && Adds(later)
        where later.Request.Route != target.Request.Route || IsOtherPost(later, target)
        from own in ValuesOf(later)
        join key in ValuesOf(target) on own.Value equals key.Value
        let isInPath = own.Place.StartsWith("path", StringComparison.Ordinal)
        where isInPath || own.Place == key.Place || RequestValues.IsDistinctive(own.Value)
        orderby later.Request.Number, !own.Value.Any(char.IsAsciiDigit), !isInPath, own.Value.Length descending
        select later.ToPartner() with { Role = PartnerRole.Successor, Keys = [key.Place], SharedKey = own.Place };

    private static IEnumerable<(string Place, string Value)> ValuesOf(RequestTarget one) => RequestValues.Of(one.Request.Message!)
        .OrderBy(static value => !value.Place.StartsWith("path", StringComparison.Ordinal)).DistinctBy(static value => value.Value);

    private static bool Adds(RequestTarget one) => one.Request.Message!.Method is "POST" or "PUT" or "PATCH";

    private static bool IsOtherPost(RequestTarget one, RequestTarget other) =>
        one.Request.Message is { Method: "POST" } post && (post.Url, post.Body) != (other.Request.Message!.Url, other.Request.Message.Body);

    private static IEnumerable<string> SenderOf(RequestTarget one) => one.Request.Message!.Headers
        .Where(static header => !Array.Exists(Impersonal, name => header.Split(':')[0].Contains(name, StringComparison.OrdinalIgnoreCase)))
        .Where(static header => !HttpConversation.IsIdempotencyKey(header)).Order(StringComparer.Ordinal);
}
