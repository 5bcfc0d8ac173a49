using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A POST may only read data, and is then safe to lose or repeat. Examples are a search, a geocoder, a GraphQL query, and the request for
/// an OAuth token.
/// </summary>
/// <remarks>
/// A real change is answered with a receipt, which the caller keeps. A lookup always gets the same list, measurement or decision.
/// </remarks>
internal sealed partial class LookupCall : DoubtAboutChanges
{
    public override string Name => "lookup-call";

    // RFC 6749, section 4.4.
    [GeneratedRegex(@"(?:^|&)grant_type=client_credentials(?:&|$)")]
    private static partial Regex TokenRequest();

    // In GraphQL, only an operation that begins with "mutation" may change anything.
    [GeneratedRegex(@"""query""\s*:\s*""(?:\s|\\[nrt])*(?:query\b|\{)")]
    private static partial Regex GraphQlQuery();

    public static bool MayBeLookup(EffectPart change, Expectation expected)
    {
        ObservedCall[] usual = [.. expected.Once.Calls.At(change).Select(static part => part.Call!)];
        return usual is not [] && Array.TrueForAll(usual, call => IsSafeByProtocol(call) || AnswersLikeLookup(call, expected));
    }

    /// <summary>Returns the calls that the retry of the client has sent again, except those that may be lookups.</summary>
    public static Effect ChangesSentAgainByRetry(Evidence evidence) =>
        evidence.Fault?.Retried?.DuplicatesOf(evidence.Once).Calls.Where(call => !MayBeLookup(call, evidence.Expected)) ?? Effect.None;

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence) => MayBeLookup(change, evidence.Expected);

    protected override string Condition(Effect excused, Breach breach) => $"{NamesOf(excused)} changes nothing";

    private static bool IsSafeByProtocol(ObservedCall call) =>
        call.Body is { } body && (TokenRequest().IsMatch(body) || GraphQlQuery().IsMatch(body));

    private static bool AnswersLikeLookup(ObservedCall call, Expectation expected)
    {
        HashSet<string?> sent = ValuesOf(Documents.Compare(string.Empty, null, call.Body));
        HashSet<string?> stored = ValuesOf(expected.Once.Rows.Parts.SelectMany(static part => part.Cells));
        Cell[] news = [.. Documents.Compare(string.Empty, null, call.Result).Where(cell => !sent.Contains(ValueOf(cell)))];
        bool hasReceipt = news.Where(static cell => !IsMeasurement(cell)).Any(cell => stored.Contains(ValueOf(cell)));
        bool varies = expected.Known.Where(part => part.Subject == call.Effect)
            .Has(part => part.Call!.Body == call.Body && part.Call.Result != call.Result);
        if (hasReceipt || varies)
        {
            return false;
        }

        if (news.Any(IsMeasurement) || news.Any(static cell => cell.IsInList))
        {
            return true;
        }

        return news.Any(static cell => bool.TryParse(cell.New, out _)) && IsCheckBeforeWrite(call, sent, expected);
    }

    // A request asks whether a token or an address is valid before it writes. A payment comes first too, but it names an amount. So
    // does a mail that is then marked as sent, but a second request does not send that again.
    private static bool IsCheckBeforeWrite(ObservedCall call, HashSet<string?> sent, Expectation expected)
    {
        IEnumerable<ObservedCall> beforeFirstWrite = expected.Alone.Calls.TakeWhile(static one => !TableNames.WritesTable(one));
        bool comesFirst = !expected.Once.Rows.IsEmpty && beforeFirstWrite.Any(one => one.Name == call.Name);
        bool isMadeByEachRequest = expected.Orders.All(order =>
            order.Second!.Effects.Count(one => one.Effect == call.Effect) > order.First.Effects.Count(one => one.Effect == call.Effect));
        return comesFirst && isMadeByEachRequest && sent.All(static value => Values.NumberOf(value) is null);
    }

    // Such as a latitude or an exchange rate. The caller may store it, but it is no receipt.
    private static bool IsMeasurement(Cell cell) => Values.NumberOf(cell.New) is { Scale: > 0 };

    private static HashSet<string?> ValuesOf(IEnumerable<Cell> cells) => [.. cells.Select(ValueOf)];

    private static string? ValueOf(Cell cell) => IsMeasurement(cell) ? cell.New!.TrimEnd('0').TrimEnd('.') : cell.New;
}
