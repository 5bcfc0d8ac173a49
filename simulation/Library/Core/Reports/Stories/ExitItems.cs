using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Describes the programs that have exited by themselves, and that another one then cannot reach.</summary>
internal static class ExitItems
{
    /// <param name="events">The events up to the violation.</param>
    /// <param name="logged">The items of the log, of which the last error of a program explains its exit.</param>
    public static IEnumerable<StoryItem> Read(IReadOnlyList<TraceRecord> events, StoryItem[] logged)
    {
        foreach (IGrouping<string, TraceRecord> life in events
            .Where(static happened => happened.Kind is TraceKind.Boot or TraceKind.StopRequested or TraceKind.Exit)
            .GroupBy(static happened => happened.Machine))
        {
            if (life.ToArray() is [.., { Kind: TraceKind.Boot } boot, { Kind: TraceKind.Exit } exit] && IsMissed(exit, events))
            {
                yield return new StoryItem(exit, $"{exit.Machine} exits by itself, and is still down at the end", StoryWeights.Fault)
                {
                    Evidence = ItemKind.Exit,
                    Explanations = [.. logged
                        .Where(item => item.Source.Kind == TraceKind.Output && item.Source.Machine == life.Key && item.Event > boot.Number)
                        .OrderBy(static item => item.Weight).TakeLast(1)],
                };
            }
        }
    }

    // A failed lookup of its name is a note.
    private static bool IsMissed(TraceRecord exit, IReadOnlyList<TraceRecord> events) => events.Skip((int)exit.Number).Any(later =>
        later is { Kind: TraceKind.Connect or TraceKind.ConnectFailed or TraceKind.Note, Text: { } text }
        && text.Split(' ', ':').Contains(exit.Machine));
}
