using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Driver.Suites;

/// <summary>The calls of a trial around its fault, with their source lines.</summary>
internal sealed class RequestStory
{
    private const string FaultLabel = "FAULT";
    private const int CallsMax = 12;
    private const int TextLengthMax = 140;
    private const int AnswerLengthMax = 50;

    private readonly List<(ObservedCall Call, string Label, string Text)> _lines = [];
    private readonly RequestTrial _trial;

    public RequestStory(TrialResult result)
    {
        _trial = result.Trial;
        ObservedCall[] calls =
            [.. result.First.Calls.Where(call => call.Owner != CallOwners.Background || call.Fault is not null || _trial.IsBackground)];
        int fault = Array.FindIndex(calls, static call => call.Fault is not null);
        int previous = -1;
        foreach (int index in Enumerable.Range(0, calls.Length)
            .OrderBy(index => (Math.Abs(index - fault) > 1, !calls[index].Writes, Math.Abs(index - fault))).Take(CallsMax).Order())
        {
            AddGap(calls[(previous + 1)..index]);
            Add(calls[previous = index]);
        }

        AddGap(calls[(previous + 1)..]);
    }

    public IEnumerable<string> Lines() =>
        _lines.Select(line => $"{line.Label.PadRight(_lines.Max(static one => one.Label.Length))}  {line.Text}");

    /// <summary>Links each line to the event that has sent its call.</summary>
    public Story Over(IReadOnlyList<TraceRecord> events)
    {
        long EventOf(ObservedCall call) => (events.FirstOrDefault(one => one.Step == call.Step && one.Kind == TraceKind.Send)
            ?? events.LastOrDefault(one => one.Step <= call.Step))?.Number ?? 0;
        StoryLine[] lines = [.. _lines.Select(line => new StoryLine(EventOf(line.Call), line.Call.At, $"{line.Label} {line.Text}"))];
        return new Story(lines, lines.ElementAtOrDefault(_lines.FindIndex(static line => line.Label == FaultLabel))?.Event ?? 0);
    }

    private void AddGap(ObservedCall[] omitted)
    {
        if (omitted is [var first, ..])
        {
            _lines.Add((first, "…", omitted is [_] ? "1 more call" : $"{omitted.Length} more calls"));
        }
    }

    private void Add(ObservedCall call)
    {
        string answer = call.Answer is [_, ..] text ? $" ⇒ {StoryText.Printable(text, AnswerLengthMax)}" : string.Empty;
        string outcome = call.Fault == CallFault.RequestLost ? " (never arrives)" : answer;
        string line = $"{StoryText.Printable(call.Text, TextLengthMax)}{outcome}    {call.Source}";
        _lines.Add((call, $"{CallerOf(call)} → {call.Server}", line.TrimEnd()));
        if (call.Fault is not null)
        {
            _lines.Insert(_lines.Count - (call.Fault == CallFault.AnswerLost ? 0 : 1), (call, FaultLabel, FaultAt(call)));
        }
    }

    private string CallerOf(ObservedCall call) => call.Owner switch
    {
        CallOwners.Background => "background",
        CallOwners.Other => "second",
        _ => _trial.Kind == TrialKind.Overlap ? "first" : "api",
    };

    private string FaultAt(ObservedCall call) => _trial.Kind switch
    {
        TrialKind.RequestLost => call.Kind == CallKind.Sqlite ? "the database cannot be accessed" : "the connection is reset",
        TrialKind.AnswerLost => $"the answer is lost, but {call.Server} has received the call",
        TrialKind.TransientError => $"{call.Server} refuses the next call with a transient error",
        TrialKind.Cancellation => "the client cancels its request during the next call",
        _ => "the next call is delayed, and the second request overtakes it",
    };
}
