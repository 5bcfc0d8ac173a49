using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Describes the events that have their own text: operations, roles, notes, spans and program output.</summary>
internal static partial class LogItems
{
    private const string Harness = "world";
    private const int ComparedMax = 60;
    private const int LoggedLengthMax = 300;

    /// <param name="events">The events up to the violation.</param>
    /// <param name="traffic">Their requests.</param>
    /// <param name="shown">The lines that the report shows as the violation, which need no repetition.</param>
    public static IEnumerable<StoryItem> Read(IReadOnlyList<TraceRecord> events, Traffic traffic, string shown) => events
        .Where(happened => !AnnouncesRole(happened, events))
        .Select(happened => OfLogger(happened) ?? OfTopic(happened, traffic) ?? Describe(happened)).OfType<StoryItem>()
        .Concat(PrintedEntry.Read(events).Where(entry => !IsShown(entry, shown)).Select(entry => Describe(entry, traffic)));

    private static bool IsShown(PrintedEntry entry, string shown) => shown.Contains(entry.Message, StringComparison.Ordinal)
        && shown.Contains(StoryText.Clip(entry.Exception ?? string.Empty, ComparedMax, 1).TrimEnd('…'), StringComparison.Ordinal);

    private static StoryItem Describe(PrintedEntry entry, Traffic traffic)
    {
        string line = $"{entry.Source.Machine} prints: {entry}";
        if (entry.Exception is not null)
        {
            return new StoryItem(entry.Source, line, StoryWeights.Fault) { Evidence = ItemKind.Exception };
        }

        double weight = WeightOf($"{entry.Source.Text} {entry.Message}");
        bool isOfStart = weight < StoryWeights.Notable && traffic.Handlers.PrecedesFirstRequest(entry.Source);
        return new StoryItem(entry.Source, line, isOfStart ? StoryWeights.Background : weight);
    }

    private static StoryItem? OfLogger(TraceRecord note)
    {
        if (note.Level is not { } level)
        {
            return null;
        }

        string machine = note.Machine == Harness ? string.Empty : $"{note.Machine} ";
        string text = StoryText.FirstLine(note.Text!).Trim();
        if (level < LogLevel.Warning)
        {
            return new StoryItem(note, machine + text, note.Machine == Harness ? StoryWeights.Notable : StoryWeights.Detail);
        }

        // The innermost frames belong to the method that LoggerMessage has generated.
        string? caller = note.Stack?.Split('\n').FirstOrDefault(static frame => !frame.Contains(".g.cs:", StringComparison.Ordinal));
        string place = caller is null ? string.Empty : $"    {SourceFrame.WithoutNamespace(caller)}";
        string line = $"{machine}{level.ToString().ToUpperInvariant()} {StoryText.Clip(text, LoggedLengthMax)}{place}";
        return level == LogLevel.Warning ? new StoryItem(note, line, StoryWeights.Notable)
            : new StoryItem(note, line, level == LogLevel.Error ? StoryWeights.Fault : StoryWeights.Severe) { Evidence = ItemKind.Error };
    }

    private static StoryItem? OfTopic(TraceRecord note, Traffic traffic) =>
        (note.Kind == TraceKind.Note ? note.Text?.Split(": ", 2) : null) switch
        {
            ["switch", var text] => new(note, $"SWITCH on {note.Machine}: {text}", StoryWeights.Background) { Evidence = ItemKind.Switch },
            ["overlap", var text] => new(note, $"SWITCH on {note.Machine}: {text}", StoryWeights.Background)
            {
                Evidence = ItemKind.Overlap,
                Explanations = [.. traffic.Handlers.OpenAt(note).Take(2)],
            },
            ["file lock", var text] => new(note, $"{note.Machine} {text}", StoryWeights.Notable) { Evidence = ItemKind.Lock },
            ["stop", _] => new(note, $"{note.Machine} {note.Text}", StoryWeights.Detail) { Evidence = ItemKind.Stop },
            ["stall", var text] => new(note, $"FAULT on {note.Machine}, {text}", StoryWeights.Detail) { IsFault = true },
            _ => null,
        };

    // A node usually logs the role that the next event states.
    private static bool AnnouncesRole(TraceRecord happened, IReadOnlyList<TraceRecord> events) =>
        happened is { Kind: TraceKind.Note, Level: not >= LogLevel.Warning }
        && happened.Text?.Contains(": ", StringComparison.Ordinal) == true
        && events.ElementAtOrDefault((int)happened.Number) is { Kind: TraceKind.Role } role && role.Step == happened.Step
        && happened.Text.Contains(role.Text?.Split(',', '-')[0] ?? string.Empty, StringComparison.OrdinalIgnoreCase);

    private static StoryItem? Describe(TraceRecord happened)
    {
        if (happened.Kind is not (TraceKind.Client or TraceKind.Role or TraceKind.Phase or TraceKind.Span or TraceKind.Note))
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
            _ => OfNote(happened.Machine, text),
        };
        return weight == 0 ? null : new StoryItem(happened, happened.Machine == Harness ? line : $"{happened.Machine} {line}", weight);
    }

    private static (string Line, double Weight) OfNote(string machine, string text) => text.Split(": ", 2) switch
    {
        ["task started" or "stack" or "faults" or PreemptionItems.Topic, _] => (text, 0),
        ["task failed" or "network", _] => (text, StoryWeights.Severe),
        ["phase", _] => (text, StoryWeights.Background),
        _ when machine == Harness => (text, StoryWeights.Notable),
        [var topic, var rest] => ($"{topic[(topic.LastIndexOf('.') + 1)..]}: {rest}", WeightOf(text)),
        _ => (text, WeightOf(text)),
    };

    private static double WeightOf(string text) => Trouble().IsMatch(text) ? StoryWeights.Notable : StoryWeights.Detail;

    // The output of a hosted program, a span and a scenario's own note have no level.
    [GeneratedRegex(@"\b(fail|crit|error|fatal|panic|corrupt|refus|(err|ftl)\b)|exception\b", RegexOptions.IgnoreCase)]
    private static partial Regex Trouble();
}
