using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer.Suites;
using static SimGraph.Simulation.Viewer.Suites.SequenceStep;

namespace SimGraph.Soak.TestSuites.Pages;

// The diagram has the entries of the story that the terminal prints, and more of them. A story has only the calls to servers, so this class
// adds the arrows of the client at their places: the request, the second request of an overlap, the answers, and the retry.
/// <summary>Draws the story of a trial, with the requests and the answers of its client.</summary>
internal sealed partial class RequestDiagram(RequestFinding finding)
{
    private const int CallsMax = 40, TextLengthMax = 260;

    private readonly RequestStory _story = new(finding, CallsMax);
    private readonly List<(ObservedCall? Call, SequenceStep Step)> _rows = [];

    private RequestPlan Plan => finding.Plan;

    // The result of a swap has the partner first.
    private RequestOutcome Outcome => finding.Result is { Trial.IsSwap: true, Second: { } request }
        ? request with { OtherStatus = finding.Result.First.Status }
        : finding.Result.First;

    private Lane Client => new(Plan.IsDirect || Plan.IsHandler ? "test" : "client", LaneRole.Client);

    private bool HasOther => Outcome.OtherStatus is not null || Outcome.Calls.Any(static call => call.Owner == CallOwners.Other);

    private Lane First => new(finding.Trial.HasWriter ? "reader" : HasOther ? "first request" : "request", LaneRole.Host);

    private Lane Second =>
        new(finding.Trial.HasWriter ? "writer" : "second request", finding.Trial.UsesReplica ? LaneRole.Replica : LaneRole.Host);

    public List<SequenceStep> Steps()
    {
        foreach ((StoryEntryKind kind, ObservedCall call, string text) in _story.Entries)
        {
            if (kind == StoryEntryKind.Call)
            {
                _rows.Add((call, StepOf(call, LaneOf(call), _story.Places)));
            }
            else if (kind != StoryEntryKind.Answer)
            {
                _rows.Add((call, new(text) { IsFault = kind == StoryEntryKind.Fault }));
            }
        }

        int begin = finding.Trial is { IsOfPartner: true, Kind: not CallFailureTrial } ? BeginningOfRequest() : 0;
        _rows.Insert(begin, (null, new(TextOf(Plan.Route, finding.Urls.Request), Client, First)));
        if (HasOther)
        {
            AddOther();
        }

        begin = _rows.FindIndex(row => row.Step.To == First);
        int last = _rows.FindLastIndex(row => row.Call is { } call && PrecedesAnswer(call));
        _rows.Insert(Math.Max(begin, last) + 1, (null, AnswerOf(First, Outcome.Status)));
        List<SequenceStep> steps =
            [.. _story.State is { } state ? new SequenceStep[] { new(state) } : [], .. _rows.Select(static row => row.Step)];
        steps.AddRange(finding.Verdict.Rows is null || HasOther ? [] : MissingWrites());
        return (finding.Verdict.Rule.ShowsRetry || finding.Trial.HasWriter) && finding.Result.Second is { } next
            ? [.. steps, .. StepsOfNext(next)] : steps;
    }

    [GeneratedRegex(@"(?<=[/=])[^/?&=]{25,}")]
    private static partial Regex LongValue { get; }

    // A long value says little, and may be a token. So may any argument of a route whose name mentions a secret.
    private static string TextOf(Route route, string? url) =>
        Uri.TryCreate(url, UriKind.Absolute, out Uri? sent) && route.HttpMethod is { } method && !Secrets.AreMentionedIn(route.Pattern)
            ? $"{method} {LongValue.Replace(sent.PathAndQuery, "…")}" : $"{route}";

    private SequenceStep StepOf(ObservedCall call, Lane caller, CallPlaces places)
    {
        var server = new Lane(call.Server, LaneRole.Server);
        CallPart? lost = call.Fault is { } kind && CallFault.Of(kind) is { Action: CallAction.Lose } fault ? fault.Part : null;
        (Lane from, Lane to) = call.IsDelivery() ? (server, caller) : (caller, server);
        string? answer = call.Answer ?? (lost is null ? null : "the answer");
        return new(finding.CallText().Shorten(call.Text, TextLengthMax), from, to)
        {
            Answer = lost == CallPart.Request || answer is null ? null : finding.CallText().Shorten(answer, TextLengthMax),
            IsError = call.IsError,
            IsLost = lost is not null,
            Place = places.TextOf(call),
            Frames = places.FramesOf(call),
        };
    }

    // A repair must include the writes that the request has never reached.
    private IEnumerable<SequenceStep> MissingWrites()
    {
        const int WritesMax = 5;
        IReadOnlyList<ObservedCall> usual = Plan.References is [var alone, ..] ? alone.First.Calls : [];
        var places = new CallPlaces(usual);
        ObservedCall[] missing = UnsentWrites.Of(usual, Outcome.Calls, finding.Verdict.IncompleteTables);
        foreach (ObservedCall call in missing.Take(WritesMax))
        {
            yield return new($"never sent: {finding.CallText().Shorten(call.Text)}")
            {
                Place = places.TextOf(call),
                Frames = places.FramesOf(call),
            };
        }

        if (missing.Length > WritesMax)
        {
            yield return new($"never sent: {missing.Length - WritesMax} more");
        }
    }

    private int BeginningOfRequest() => finding.Trial.IsSwap
        ? _rows.TakeWhile(row => row.Call!.Step < Outcome.Step).Count()
        : _rows.FindIndex(static row => row.Step.IsFault) + 1;

    private bool PrecedesAnswer(ObservedCall call) => call.Step <= Outcome.AnswerStep && call.Owner switch
    {
        CallOwners.Request => !finding.Result.AnswersEarly || call.Step < Outcome.FaultedCall?.Step,
        CallOwners.Other => finding.Trial is { Kind: OverlapTrial, IsBackground: false, IsOfPartner: false, SecondSwitch: null },
        _ => false,
    };

    private void AddOther()
    {
        static bool IsOfOther((ObservedCall? Call, SequenceStep Step) row) => row.Call?.Owner == CallOwners.Other;
        int afterFault = _rows.FindIndex(static row => row.Step.IsFault) + 1;
        int start = _rows.Exists(IsOfOther) ? _rows.FindIndex(IsOfOther) : afterFault > 0 ? afterFault : _rows.Count;
        start = finding.Trial.IsSwap ? 0 : start;
        string route = TextOf(finding.PartnerRoute ?? Plan.Route, finding.Urls.Other);
        _rows.Insert(start, (null, new(route, Client, Second)));
        if (Outcome.OtherStatus is { } status)
        {
            int last = Math.Max(start, _rows.FindLastIndex(IsOfOther));
            _rows.Insert(last + 1, (_rows[last].Call, AnswerOf(Second, status)));
        }
    }

    private IEnumerable<SequenceStep> StepsOfNext(RequestOutcome next)
    {
        var lane = new Lane(finding.Trial.EndsWithRead ? "next request" : "retry", LaneRole.Host);
        ObservedCall[] calls = [.. next.Calls.Where(static call => call.Owner != CallOwners.Background)];
        var places = new CallPlaces([.. Outcome.Calls, .. calls]);
        SequenceStep[] rest = calls.Length > CallsMax ? [new($"{calls.Length - CallsMax} more")] : [];
        IEnumerable<SequenceStep> steps = calls.Take(CallsMax).Select(call => StepOf(call, lane, places));
        return [new(TextOf(Plan.Route, finding.Urls.Request), Client, lane), .. steps, .. rest, AnswerOf(lane, next.Status)];
    }

    private Lane LaneOf(ObservedCall call) => call.Owner switch
    {
        CallOwners.Background => new("background work", call.IsOfReplica ? LaneRole.Replica : LaneRole.Host),
        CallOwners.Other => Second,
        _ => First,
    };

    private SequenceStep AnswerOf(Lane lane, int status)
    {
        bool isLost = status is RequestOutcome.Hung or RequestOutcome.Cancelled
            || (status == RequestOutcome.Dropped && finding.Trial.Kind.ReplacesHost);
        string ofMethod = Statuses.IsSuccess(status) ? "returns" : "throws";
        string text = Plan.IsDirect || Plan.HasNoStatus ? ofMethod : $"{status}";
        return new(isLost ? "no answer" : text, lane, Client) { IsAnswer = true, IsLost = isLost, IsError = !Statuses.IsSuccess(status) };
    }
}
