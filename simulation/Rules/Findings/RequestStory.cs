using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace;

namespace SimGraph.Rules.Findings;

// A request may make hundreds of calls, and a report has room for a dozen. The story keeps the faulted call and its neighbors, then the
// writes, and then the nearest reads, and counts the rest. A held call is listed where it arrives, so that the order is the server's. The
// terminal prints the entries as lines, and the page draws them as a diagram.
/// <summary>The calls of a trial around its fault, with their source lines.</summary>
internal sealed class RequestStory
{
    private const int AnswerLengthMax = 50, BriefCallsMax = 5;

    private readonly List<StoryEntry> _lines = [];
    private readonly RequestTrial _trial;
    private readonly ObservedCall[] _calls;
    private readonly CallText _text;
    private readonly int? _width;

    /// <param name="finding">The finding whose trial it tells.</param>
    /// <param name="callsMax">The number of calls that it shows.</param>
    /// <param name="width">The columns of a brief story, which prefers the calls about the wrong rows; null for a whole one.</param>
    public RequestStory(RequestFinding finding, int callsMax = 12, int? width = null)
    {
        TrialResult result = finding.Result;
        (_trial, _text, _width) = (result.Trial, finding.CallText(), width);

        // Without a fault, the two requests in sequence are the story.
        bool isSequence = _trial is { Kind: UndisturbedTrial, EndsWithRead: false };
        IReadOnlyList<ObservedCall> all = isSequence ? [.. result.Outcomes().SelectMany(static one => one.Calls)] : result.First.Calls;
        bool showsWorkers = isSequence
            || _trial is { IsBackground: true, Call: not [] } or { Hold: LongHold.Period } or { Kind: DelayTrial, UsesReplica: true };
        bool showsRequests = !(_trial.IsBackground && result.First.HasHostStopped);
        Places = new CallPlaces(all);
        Conflict = ConflictingCalls.Of(finding);
        _calls = [.. all.Where(call => call.Owner == CallOwners.Background ? showsWorkers : showsRequests)];

        // The rounds of an idle worker say nothing new.
        _calls = [.. _calls.Index().DistinctBy(one =>
            IsIdle(one.Item) || IsRoundOfLongHold(one.Item, result.First) ? $"{one.Item.Name} {one.Item.Answer}" : $"{one.Index}")
            .Select(static one => one.Item)];

        // Nor do the many equal calls of a full batch, or the migrations of a start.
        _calls = _trial.State?.Kind switch
        {
            StateKind.ManyJobs or StateKind.ManyRows => [.. _calls.DistinctBy(static call => (call.Name, call.Answer))],
            StateKind.BeforeStart => Array.FindAll(_calls, call => call.Fault is not null || !Seeding.IsOfMigration(call, all)),
            _ => _calls,
        };
        int fault = Array.FindIndex(_calls, static call => call.Fault is not null);
        IEnumerable<string> tables = finding.Verdict.Tables is [] && fault >= 0 ? TableNames.ReadBy(_calls[fault]) : finding.Verdict.Tables;
        bool IsCentral(int index) => width is null ? Math.Abs(index - fault) <= 1
            : tables.Any(table => TableNames.IsRead(table, _calls[index]) || TableNames.IsWritten(table, _calls[index]));
        int previous = -1;
        foreach (int index in Enumerable.Range(0, _calls.Length)
            .OrderBy(index => (_calls[index].Fault is null, !IsCentral(index),
                    !(_calls[index].Writes || _calls[index].IsDelivery()), Math.Abs(index - fault)))
            .Take(callsMax).Order())
        {
            AddGap(width is null ? _calls[(previous + 1)..index] : []);
            Add(_calls[previous = index]);
        }

        AddGap(width is null ? _calls[(previous + 1)..] : []);
        if (_trial.Kind is HeldCallTrial && fault < 0)
        {
            AddFaultAfterAnswer(result.First);
        }
        else if (_trial is { Part: CallPart.Request, Kind: OverlapTrial or DelayTrial })
        {
            Array.ForEach([.. _calls.Where(static call => call.Fault is not null).Reverse()], MoveToArrival);
        }
        else if (_trial.Kind is RedeliveryTrial && fault >= 0)
        {
            MoveFaultToRedelivery(_calls[fault]);
        }
    }

    public CallPlaces Places { get; }

    /// <summary>Null unless an overlap has made a request write after a stale read.</summary>
    public ConflictingCalls? Conflict { get; }

    /// <summary>The call at which the finding is reported. The call at which an overlap holds its request may be harmless.</summary>
    public ObservedCall? Deciding => Conflict?.Write ?? Places.Deciding;

    /// <summary>The line that says where the trial begins; null for the state that the test has left.</summary>
    public string? State => _trial switch
    {
        { State: { } state } => $"State: {TrialText.Describe(state)}.",
        { IsSwap: true } => "Order: the second of the test's two requests is sent before the first. Both have a new key.",
        _ => null,
    };

    public IReadOnlyList<StoryEntry> Entries => _lines;

    /// <summary>The frames of the calls that it shows, beginning with the one that a repair most likely changes.</summary>
    public IEnumerable<SourceFrame> Frames
    {
        get
        {
            IEnumerable<SourceFrame> shown = _lines.Where(static line => line.Kind == StoryEntryKind.Call)
                .SelectMany(line => Places.FramesOf(line.Call));
            shown = Conflict is null ? shown : Places.FramesOf(Conflict.Read).Concat(shown);
            return Deciding is { } call ? [Places.MainFrameOf(call)!, .. Places.FramesOf(call), .. shown] : shown;
        }
    }

    public int FaultPosition => _lines.FindIndex(static line => line.Kind == StoryEntryKind.Fault);

    /// <summary>Returns a few lines that fit a width. The last one counts the calls that are left out anywhere.</summary>
    public static IEnumerable<string> Brief(RequestFinding finding, int width)
    {
        var story = new RequestStory(finding, BriefCallsMax, width);
        int calls = story._calls.Length;
        return calls > BriefCallsMax ? story.Lines().Append($"({BriefCallsMax} of {calls} calls)") : story.Lines();
    }

    public IEnumerable<string> Lines() =>
    [
        .. State is null ? [] : new[] { State },
        .. _lines.Select(line => $"{LabelOf(line).PadRight(_lines.Max(one => LabelOf(one).Length))}  {line.Text}"),
    ];

    // A poll that finds no work touches no row, and may then roll its transaction back.
    private static bool IsIdle(ObservedCall call) =>
        call is { Owner: CallOwners.Background, Fault: null } and ({ HasNoRows: true } or { Statements: [{ Text: "ROLLBACK" }] });

    private bool IsRoundOfLongHold(ObservedCall call, RequestOutcome outcome) =>
        _trial.Hold == LongHold.Period && !_trial.IsBackground && call.Owner == CallOwners.Background && outcome.Polls.Contains(call.Name);

    private void AddFaultAfterAnswer(RequestOutcome outcome)
    {
        var answer = new ObservedCall(string.Empty, string.Empty) { Step = outcome.Step };
        int position = _trial.Kind is SlowTaskTrial ? _lines.TakeWhile(line => line.Call.Step <= outcome.AnswerStep).Count() : _lines.Count;
        _lines.Insert(position, new(StoryEntryKind.Fault, answer, _trial.Kind.Story(_trial, answer)));

        // The status of a process that has crashed is unknown.
        if (!outcome.HasHostStopped)
        {
            _lines.Insert(position, new(StoryEntryKind.Answer, answer, $"{outcome.Status}"));
        }
    }

    private void MoveToArrival(ObservedCall held)
    {
        int sent = _lines.FindLastIndex(line => ReferenceEquals(line.Call, held));
        int overtaking = _lines.Skip(sent + 1)
            .TakeWhile(line => line.Call.Step <= held.ReleaseStep && (line.Kind != StoryEntryKind.Call || line.Call.Fault is null)).Count();
        _lines.Insert(sent + overtaking + 1, _lines[sent]);
        _lines.RemoveAt(sent);
    }

    private void MoveFaultToRedelivery(ObservedCall first)
    {
        int fault = FaultPosition;
        if (_lines.FindIndex(fault + 1, line => line.Call.Name == first.Name) is >= 0 and var again)
        {
            _lines.Insert(again, _lines[fault] with { Call = _lines[again].Call });
            _lines.RemoveAt(fault);
        }
    }

    private void AddGap(ObservedCall[] omitted)
    {
        if (omitted is [var first, ..])
        {
            _lines.Add(new(StoryEntryKind.Gap, first, omitted is [_] ? "1 more call" : $"{omitted.Length} more calls"));
        }
    }

    private void Add(ObservedCall call)
    {
        CallFault? fault = call.Fault is { } kind ? CallFault.Of(kind) : null;
        _lines.Add(new(StoryEntryKind.Call, call, Describe(call, fault is { Action: CallAction.Lose, Part: CallPart.Request }).TrimEnd()));
        if (fault is not null)
        {
            bool followsCall = fault.Part == CallPart.Answer || _trial.Part != CallPart.Request || _trial.Kind is CrashTrial;
            _lines.Insert(_lines.Count - (followsCall ? 0 : 1), new(StoryEntryKind.Fault, call, _trial.Kind.Story(_trial, call)));
        }
    }

    private string Describe(ObservedCall call, bool isLost)
    {
        string Outcome(string? answer, int lengthMax) =>
            isLost ? " (never arrives)" : answer is [_, ..] ? $" ⇒ {_text.Shorten(answer, lengthMax)}" : string.Empty;
        if (_width is not { } width)
        {
            return $"{_text.Shorten(call.Text)}{Outcome(call.Answer, AnswerLengthMax)}    {Places.TextOf(call)}";
        }

        string place = $"    {Places.MainFrameOf(call)?.Place}";
        int labels = _calls.Max(one => LabelOf(new(StoryEntryKind.Call, one, string.Empty)).Length);
        int room = Math.Max(AnswerLengthMax, width - labels - 2 - place.Length);

        // The answer to a write that has succeeded says nothing new.
        string? shown = call is { Writes: true, IsError: false, HasNoRows: false } ? null : call.Answer;
        string outcome = Outcome(shown, shown is not null && (call.IsError || _text.IsInFocus(shown)) ? room / 2 : room / 4);
        return _text.Shorten(call.Text, room - outcome.Length) + outcome + place;
    }

    public string LabelOf(StoryEntry line) => line.Kind switch
    {
        StoryEntryKind.Fault => "FAULT",
        StoryEntryKind.Gap => "…",
        StoryEntryKind.Answer => "api → client",
        _ when line.Call.IsDelivery() => $"{line.Call.Server} → consumer",
        _ => $"{CallerOf(line.Call)} → {line.Call.Server}",
    };

    private string CallerOf(ObservedCall call) => call.Owner switch
    {
        _ when call.IsOfReplica => "replica",
        CallOwners.Background => "background",
        _ when _trial.HasWriter => call.Owner == CallOwners.Other ? "writer" : "reader",
        CallOwners.Other => "second",
        _ => _trial is { Kind: OverlapTrial } or { IsSwap: true } or { FurtherRequest: FurtherRequest.PartnerReads } ? "first" : "api",
    };
}
