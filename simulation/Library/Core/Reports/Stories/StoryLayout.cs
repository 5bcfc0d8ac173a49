using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Writes the lines of the chosen items. A request and its answer share a line unless something happens between them.</summary>
/// <param name="chosen">The items.</param>
/// <param name="traffic">The traffic of the run.</param>
/// <param name="isCompact">Whether only a fault separates a request that has steps from its answer.</param>
internal sealed class StoryLayout(IReadOnlyList<StoryItem> chosen, Traffic traffic, bool isCompact)
{
    public const int LineLengthMax = 480;
    private const int RequestLengthMax = 190;
    private const int AnswerLengthMax = 90;

    public List<StoryLine> Lines() =>
        [.. chosen.OrderBy(static item => (item as StoryCall)?.Position).SelectMany(LinesOf).OrderBy(static line => line.Event)];

    private static StoryLine Line(TraceRecord source, string text) =>
        new(source.Number, source.At, StoryText.Printable(text, LineLengthMax));

    private static string Times(StoryItem item) => item.Count > 1 ? Invariant($" ({item.Count} times)") : string.Empty;

    private static string IndentOf(StoryItem item) => item.Parent is null ? string.Empty : "  ";

    private IEnumerable<StoryLine> LinesOf(StoryItem item)
    {
        if (item is StoryCall exchange)
        {
            return LinesOf(exchange);
        }

        StoryCall? affected = item.Affected.OrderByDescending(chosen.Contains).ThenByDescending(static one => one.Score).FirstOrDefault();
        string consequence = affected is null ? string.Empty : item.Consequence?.Invoke(affected) ?? string.Empty;
        return [Line(item.Source, $"{IndentOf(item)}{item.Text}{consequence}{item.Remark}{Times(item)}")];
    }

    private IEnumerable<StoryLine> LinesOf(StoryCall exchange)
    {
        TraceMessage request = exchange.Request;
        string label = IsConcurrent(exchange) ? Invariant($" [conn {exchange.Connection}]") : string.Empty;
        string asked = $"{IndentOf(exchange)}{request.From} → {request.To}{label} {StoryText.Clip(exchange.Asked, RequestLengthMax)}";
        string remark = exchange.Remark + exchange.LockRemark + Times(exchange) + (exchange switch
        {
            { Answer: not null, End: long.MaxValue } => " (the answer has not arrived at the end)",
            { ExpectsAnswer: true, End: long.MaxValue } => " (no answer until the end of the run)",
            { HasArrived: false, End: long.MaxValue } => " (has not arrived at the end)",
            { HasArrived: false } => " (never arrives)",
            { ExpectsAnswer: true, Answer: null } => " (no answer)",
            _ => string.Empty,
        });
        if (exchange.Answer is not { } answer)
        {
            return [Line(exchange.Source, asked + remark)];
        }

        if (exchange is { IsAnswered: true, IsControl: true } && exchange.Asked.StartsWith(answer.Text, StringComparison.Ordinal))
        {
            return [Line(exchange.Source, $"{asked}{remark}")];
        }

        bool isLost = !exchange.IsAnswered && exchange.End < long.MaxValue;
        string answered = StoryText.Clip(answer.Text, AnswerLengthMax) + (isLost ? " (never arrives)" : string.Empty);
        bool isOvertaken = exchange.IsRead && IsOvertaken(exchange, answer);
        if (!isOvertaken && !chosen.Any(other => exchange.Event < other.Event && other.Event < answer.Sent
            && (!isCompact || other.IsFault || (other is StoryCall && exchange.Parent is not null && other.Source.Machine == request.To
                && other.Connection != exchange.Connection))))
        {
            return [Line(exchange.Source, $"{asked} ⇒ {answered}{remark}")];
        }

        string late = isOvertaken ? ": read before the write above, but delivered after it" : string.Empty;
        return
        [
            Line(exchange.Source, asked + remark),
            Line(
                traffic.EventAt(isOvertaken ? answer.Delivered : answer.Sent),
                $"{IndentOf(exchange)}{answer.From} → {answer.To}{label} {answered} (answer to {exchange.Brief}{late})"),
        ];
    }

    private bool IsOvertaken(StoryCall read, TraceMessage answer) => chosen.Any(other =>
        other is StoryCall { IsAnswered: true, IsWrite: true, Answer: { } newer } write && RequestData.SharedName(read, write) is not null
        && newer.To == answer.To && other.Event > answer.Sent && newer.Delivered < answer.Delivered);

    /// <summary>Whether the sender works on several things at once, over different connections to the same machine.</summary>
    private bool IsConcurrent(StoryCall exchange) => exchange.ExpectsAnswer && chosen.OfType<StoryCall>().Any(other =>
        other.Connection != exchange.Connection && other.Request.From == exchange.Request.From && other.Request.To == exchange.Request.To
        && (other.Parent is null || other.Parent != exchange.Parent || other.IsControl)
        && ((other.Parent ?? other).Overlaps(exchange.Parent ?? exchange)
            || (exchange.Parent is null && Precedes(other, exchange) && Precedes(exchange, other))));

    /// <summary>Whether any chosen request on the connection of one comes before any on that of the other.</summary>
    private bool Precedes(StoryCall one, StoryCall other) => chosen.OfType<StoryCall>().Any(first =>
        first.Connection == one.Connection
        && chosen.OfType<StoryCall>().Any(later => later.Connection == other.Connection && first.Event < later.Event));
}
