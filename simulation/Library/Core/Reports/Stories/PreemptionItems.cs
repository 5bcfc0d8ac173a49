using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Describes the preemptions of threads. Shrinking keeps only those that a failure needs, so a story shows the last few.</summary>
internal static class PreemptionItems
{
    /// <summary>The topic of their notes.</summary>
    public const string Topic = "preemption";

    /// <summary>The beginnings of the two notes of a preemption. The place in the code follows.</summary>
    public const string Begins = "a thread is preempted ", Ends = "the thread continues ";

    private const int ShownMax = 3;

    /// <summary>Returns the last preemptions at different places, the latest first.</summary>
    public static IEnumerable<StoryItem> Read(TraceRecord[] events)
    {
        TraceRecord[] all = Array.FindAll(events, static one => PlaceOf(one, Begins) is not null);
        TraceRecord[] shown = [.. Enumerable.Reverse(all).DistinctBy(static one => one.Text).Take(ShownMax)];
        foreach (TraceRecord begin in shown)
        {
            string place = PlaceOf(begin, Begins)!;
            TraceRecord? end = Array.Find(
                events, one => one.Number > begin.Number && one.Machine == begin.Machine && PlaceOf(one, Ends) == place);
            int others = begin == shown[0] ? all.Length - shown.Length : 0;
            yield return new StoryItem(begin, $"SWITCH on {begin.Machine}: {Begins}{place}", StoryWeights.Background)
            {
                Evidence = ItemKind.Preemption,
                Remark = others == 0 ? string.Empty : $" (the story omits {StoryText.Count(others, "earlier preemption")})",
                Explanations = end is null ? []
                    : [new StoryItem(end, $"SWITCH on {end.Machine}: {Ends}{place.Split(", ")[0]}", StoryWeights.Background)],
            };
        }
    }

    public static IEnumerable<string> PlacesIn(IEnumerable<TraceRecord> events) =>
        events.Select(static one => PlaceOf(one, Begins)).OfType<string>();

    private static string? PlaceOf(TraceRecord note, string start) =>
        note is { Kind: TraceKind.Note, Level: null, Text: { } text } && text.StartsWith(Topic, StringComparison.Ordinal)
        && text.Split($"{Topic}: {start}") is ["", var place] ? place : null;
}
