using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Describes the events that have their own text: operations, roles, notes, spans and program output.</summary>
internal static partial class LogItems
{
    private const string Harness = "world";

    /// <param name="events">The events up to the violation.</param>
    /// <param name="shown">The lines that the report shows as the violation, which need no repetition.</param>
    public static IEnumerable<StoryItem> Read(IReadOnlyList<TraceRecord> events, string shown)
    {
        StoryItem? entry = null;
        foreach (TraceRecord happened in events)
        {
            if (happened is { Kind: TraceKind.Output, Text: [' ', ..] more } && entry?.Source.Machine == happened.Machine
                && entry.Source.At == happened.At)
            {
                // The console logger writes the level and the category on one line, and indents the message below it.
                entry.Text += $" {more.Trim()}";
            }
            else if (!AnnouncesRole(happened, events) && Describe(happened, shown) is { } item)
            {
                entry = happened.Kind == TraceKind.Output ? item : entry;
                yield return item;
            }
        }
    }

    // A node usually logs the role that the next event states.
    private static bool AnnouncesRole(TraceRecord happened, IReadOnlyList<TraceRecord> events) => happened.Kind == TraceKind.Note
        && happened.Text?.Contains(": ", StringComparison.Ordinal) == true
        && events.ElementAtOrDefault((int)happened.Number) is { Kind: TraceKind.Role } role && role.Step == happened.Step
        && happened.Text.Contains(role.Text?.Split(',', '-')[0] ?? string.Empty, StringComparison.OrdinalIgnoreCase);

    private static StoryItem? Describe(TraceRecord happened, string shown)
    {
        if (happened.Kind is not
            (TraceKind.Client or TraceKind.Role or TraceKind.Phase or TraceKind.Span or TraceKind.Output or TraceKind.Note))
        {
            return null;
        }

        string text = StoryText.FirstLine(happened.Text ?? EventLine.DetailOf(happened)).Trim();
        (string line, double weight) = happened.Kind switch
        {
            TraceKind.Client => (text, StoryWeights.Notable),
            TraceKind.Role => ($"becomes {text}", happened.First == 1 ? StoryWeights.Fault : StoryWeights.Detail),
            TraceKind.Phase => ($"phase {text}", StoryWeights.Background),

            // The span of an HTTP request repeats what its messages say.
            TraceKind.Span when text.Contains("http.request.method=", StringComparison.Ordinal) => (text, 0),
            TraceKind.Span => ($"span {text}", Trouble().IsMatch(text) ? StoryWeights.Notable : StoryWeights.Background),
            TraceKind.Output when Preamble().Replace(text, string.Empty) is var printed =>
                ($"prints: {printed}", shown.Contains(printed, StringComparison.Ordinal) ? 0 : WeightOf(text)),
            _ => OfNote(happened.Machine, text),
        };
        return weight == 0 ? null : new StoryItem(happened, happened.Machine == Harness ? line : $"{happened.Machine} {line}", weight);
    }

    private static (string Line, double Weight) OfNote(string machine, string text) => text.Split(": ", 2) switch
    {
        ["task started" or "stack" or "faults", _] => (text, 0),
        ["task failed" or "network", _] => (text, StoryWeights.Severe),
        ["phase", _] => (text, StoryWeights.Background),
        ["switch", _] => (text, StoryWeights.Fault),
        _ when machine == Harness => (text, StoryWeights.Notable),
        [var topic, var rest] => ($"{topic[(topic.LastIndexOf('.') + 1)..]}: {rest}", WeightOf(text)),
        _ => (text, WeightOf(text)),
    };

    private static double WeightOf(string text) => Trouble().IsMatch(text) ? StoryWeights.Notable : StoryWeights.Detail;

    // A story has its own times, and the numbers of a time stamp would match those of the violation.
    [GeneratedRegex(@"^(Unhandled exception\. |.{0,20}?[0-9]{2}:[0-9]{2}:[0-9]{2}[0-9.,Z\]]*( UTC)?( \[[0-9]+\])? )")]
    private static partial Regex Preamble();

    [GeneratedRegex(@"\b(fail|crit|error|fatal|panic|corrupt|refus)|exception\b", RegexOptions.IgnoreCase)]
    private static partial Regex Trouble();
}
