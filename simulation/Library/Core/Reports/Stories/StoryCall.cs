using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>A request with its answer, or a message that needs none.</summary>
/// <param name="source">The event that delivered the request, or that sent it if it never arrived.</param>
/// <param name="request">The request.</param>
internal sealed partial class StoryCall(TraceRecord source, TraceMessage request)
    : StoryItem(source, $"{request.From} → {request.To} {TextOf(request)}", StoryWeights.Background)
{
    private const int BriefLengthMax = 48;

    public TraceMessage Request => request;

    /// <summary>The text of the request. A long statement is complete here, because it ends with its condition.</summary>
    public string Asked { get; } = TextOf(request);

    /// <summary>Its position among the messages, which orders the requests that one event has delivered.</summary>
    public int Position { get; init; }

    /// <summary>Whether only its size is known.</summary>
    public bool IsOpaque => Size().IsMatch(request.Text);

    public bool BeginsTransaction => Begin().IsMatch(request.Text);

    public bool EndsTransaction => Finish().IsMatch(request.Text);

    public bool LeavesTransactionOpen => !EndsTransaction && (BeginsTransaction || Companions is [{ BeginsTransaction: true }, ..]);

    /// <summary>Whether it only controls a transaction, and names no data.</summary>
    public bool IsControl => Control().IsMatch(request.Text);

    /// <summary>The request in a few words, for another line that refers to it.</summary>
    public string Brief => IsOpaque ? "a message" : Asked.Length <= BriefLengthMax ? Asked : StoryText.Clip(Asked, BriefLengthMax, 1);

    /// <summary>See <see cref="RequestData.NamesOf"/>.</summary>
    public IReadOnlyList<string> Names => field ??= [.. RequestData.NamesOf(this)];

    /// <summary>Whether its text omits values, so that requests with the same text may differ.</summary>
    public bool IsAbridged => IsOpaque || Omission().IsMatch(Asked);

    /// <summary>Says which lock it holds while another request waits.</summary>
    public string LockRemark { get; set; } = string.Empty;

    public TraceMessage? Answer { get; set; }

    public bool ExpectsAnswer { get; set; }

    /// <summary>The event at which the sender stopped waiting; <see cref="long.MaxValue"/> if it still waits at the end.</summary>
    public long End { get; set; }

    /// <summary>The event at which the receiver starts another process, which does not know the request.</summary>
    public long ReceiverRestart { get; set; } = long.MaxValue;

    /// <summary>The requests and file writes of the receiver while it handled this request.</summary>
    public List<StoryItem> Steps { get; } = [];

    /// <summary>The statements of its transaction, or else the reads on which a write is based.</summary>
    public IReadOnlyList<StoryCall> Companions { get; set; } = [];

    public bool HasArrived => request.Delivered > 0;

    public bool IsAnswered => Answer is { Delivered: > 0 };

    /// <summary>Whether the request or its answer was lost, or reports an error.</summary>
    public bool HasFailed => !HasArrived || (ExpectsAnswer && !IsAnswered) || request.IsError || Answer is { IsError: true };

    public bool IsRead => Read().IsMatch(request.Text);

    public bool IsWrite => ExpectsAnswer && !IsRead && !IsControl;

    /// <summary>The steps, and their steps.</summary>
    public IEnumerable<StoryItem> Descendants =>
        Steps.SelectMany(static step => step is StoryCall inner ? inner.Descendants.Prepend(inner) : [step]);

    /// <summary>Whether the receiver has the request at an event, and has not yet answered.</summary>
    public bool IsHandledAt(long number) =>
        ExpectsAnswer && HasArrived && request.Delivered < number && number < (Answer?.Sent ?? Math.Min(End, ReceiverRestart));

    public bool Overlaps(StoryCall other) => request.Sent < other.End && other.Request.Sent < End;

    private static string TextOf(TraceMessage request) => !request.IsSql ? request.Text
        : LiteralOrQuote().Replace(Spaces().Replace(request.Detail.Length > 0 ? request.Detail : request.Text, " "), "$1");

    [GeneratedRegex("('[^']*')|\"")]
    private static partial Regex LiteralOrQuote();

    [GeneratedRegex(@"^(BEGIN|START TRANSACTION|MULTI)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Begin();

    [GeneratedRegex(@"\b(COMMIT|ROLLBACK|EXEC)( TRANSACTION| WORK)?;?$|^(END|ABORT)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Finish();

    [GeneratedRegex(@"\.\.\.|\*\*\*|\([0-9]+ bytes?\)")]
    private static partial Regex Omission();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex("^[0-9]+ bytes?$")]
    private static partial Regex Size();

    [GeneratedRegex(
        @"^(BEGIN[^;]*; *)?(SELECT|SHOW|HEAD|[HM]?GET\w*|EXISTS|READ|FIND|AGGREGATE)\b|/(Get|List|Read)[A-Z]", RegexOptions.IgnoreCase)]
    private static partial Regex Read();

    [GeneratedRegex(@"^(BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|DISCARD|MULTI|EXEC|WATCH)\b[^;]*;?$", RegexOptions.IgnoreCase)]
    private static partial Regex Control();
}
