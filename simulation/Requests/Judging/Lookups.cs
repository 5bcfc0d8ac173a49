using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>Recognizes calls that may only ask a question, although their method allows a change, as a POST to a search does.</summary>
internal static class Lookups
{
    public static IEnumerable<Hint> In(Expectation expected) =>
        from part in expected.Once.Calls.Parts
        group part.Call by part.Subject into calls
        where calls.All(call => MayBeLookup(expected, call))
        select new Hint(calls.Key, Cell: null, $"{calls.Key} changes nothing") { IsName = false };

    // A change is answered with a receipt, which the caller keeps. A lookup always gives the same list or measured value.
    private static bool MayBeLookup(Expectation expected, ObservedCall call)
    {
        HashSet<string?> sent = ValuesOf(Documents.Compare(string.Empty, null, call.Body));
        HashSet<string?> stored = ValuesOf(expected.Once.Rows.Parts.SelectMany(static part => part.Cells));
        Cell[] news = [.. Documents.Compare(string.Empty, null, call.Result).Where(cell => !sent.Contains(ValueOf(cell)))];
        bool hasReceipt = news.Any(cell => !IsMeasured(cell) && stored.Contains(ValueOf(cell)));
        bool varies = expected.Known.Has(part =>
            part.Subject == call.Effect && part.Call!.Body == call.Body && part.Call.Result != call.Result);
        return !hasReceipt && !varies && news.Any(static cell => IsMeasured(cell) || cell.Name != cell.Path);
    }

    private static bool IsMeasured(Cell cell) => Values.NumberOf(cell.New) is { Scale: > 0 };

    private static HashSet<string?> ValuesOf(IEnumerable<Cell> cells) => [.. cells.Select(ValueOf)];

    private static string? ValueOf(Cell cell) => IsMeasured(cell) ? cell.New!.TrimEnd('0').TrimEnd('.') : cell.New;
}
