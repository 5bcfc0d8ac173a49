using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;

namespace SimGraph.Rules.Generation;

// An empty or reversed period conflicts with no other, and would hide a double booking. Few names say which of two dates is the later one:
// an arrival ends a flight, but begins a stay. So all dates of a request differ, and names only give the first guess of their order.
/// <summary>Orders the dates, times and numbers of a request so that they form a period.</summary>
internal static partial class Periods
{
    private const string EndOfPeriod = @"\b(end|ends|until|to|out|expir\w*|due|return|deadline|close|closing|max)\b";
    private const int BoundsMax = 4, Postponement = 10;

    // The days in an invented date, or the beginning of a time or a number.
    [GeneratedRegex(@"(?<=dd' )-?\d+(?= d)|(?<=^""?)\d{1,9}(?=:|$)")]
    private static partial Regex Position();

    /// <summary>Returns <see cref="InputKind.Date"/> for all dates, and <see cref="InputKind.Time"/> for all times of day.</summary>
    public static InputKind KindOf(RouteInput input) => input.Kind switch
    {
        InputKind.DateTime => InputKind.Date,
        InputKind.Text when InputNames.Has(input.Name, @"\bdate\b") => InputKind.Date,
        InputKind.Text when InputNames.Has(input.Name, "time$") => InputKind.Time,
        var kind => kind,
    };

    /// <summary>Guesses how many values of its kind precede an input.</summary>
    public static int RankOf(RouteInput input, SearchedRoute route) => route.Inputs.Where(one => KindOf(one) == KindOf(input))
        .OrderBy(static one => InputNames.Has(one.Name, EndOfPeriod)).TakeWhile(one => one != input).Count();

    /// <summary>Returns the success, or a variant with another last bound if only that excludes a second request for the period.</summary>
    public static Attempt Exclusive(Attempt success, Func<RequestStep, Attempt?> send)
    {
        RequestStep step = success.Step;
        IReadOnlyList<ObservedCall> calls = success.Exchange.Calls;
        bool checksRows = calls.SelectMany(TableNames.FullNamesFilledBy).Any(table => calls.Any(call => TableNames.IsRead(table, call)));
        bool comparesNumbers =
            success.Exchange.Cells().Any(cell => calls.Any(call => !call.Writes && TableNames.IsLimited(cell.Column.Name, call)));
        RouteInput[] bounds =
        [
            .. from input in step.GivenInputs()
               let kind = KindOf(input)
               where kind is InputKind.Date or InputKind.Time || (kind == InputKind.Integer && comparesNumbers && !InputNames.IsKey(input))
               where checksRows && step[input].Source is null
               group input by kind into alike
               where alike.Count() > 1
               from input in alike.Take(BoundsMax)
               select input,
        ];
        IEnumerable<RequestStep> variants = bounds.Select(bound => step.With(bound, new(Position().Replace(step[bound].Text, Postpone))));
        RequestStep? exclusive = bounds is [] ? null
            : variants.Prepend(step).FirstOrDefault(one => send(one.Again() with { Earlier = [one] }) is { Reaches: false });
        return exclusive is not null && exclusive != step && send(exclusive) is { Reaches: true } better ? better : success;

        static string Postpone(Match number) =>
            FormattableString.Invariant($"{int.Parse(number.ValueSpan, provider: null) + Postponement}");
    }
}
