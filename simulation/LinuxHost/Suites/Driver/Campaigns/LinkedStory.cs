using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Links each line of a request's story to the event that has sent its call.</summary>
internal static class LinkedStory
{
    public static Story Of(RequestStory story, IReadOnlyList<TraceRecord> events)
    {
        long EventOf(ObservedCall call) => (events.FirstOrDefault(one => one.Step == call.Step && one.Kind == TraceKind.Send)
            ?? events.LastOrDefault(one => one.Step <= call.Step))?.Number ?? 0;
        StoryLine[] lines =
            [.. story.Entries.Select(line => new StoryLine(EventOf(line.Call), line.Call.At, $"{story.LabelOf(line)} {line.Text}"))];
        return new Story(lines, lines.ElementAtOrDefault(story.FaultPosition)?.Event ?? 0);
    }
}
