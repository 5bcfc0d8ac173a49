using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Faults;

/// <content>Draws from the tables of scenarios and hosted systems. Recordings depend on the order of the draws.</content>
public sealed partial class FaultDraws
{
    /// <summary>Draws the rows and the kinds that a run has. The result repeats each row by its weight.</summary>
    internal SwarmRow[] OfTable(IReadOnlyList<SwarmRow> table) =>
    [
        .. Subset("family", table, static row => row.Name)
            .SelectMany(row => Enumerable.Repeat(row with { Kinds = Subset("kind", row.Kinds, FaultKinds.NameOf) }, row.Weight)),
    ];

    /// <summary>Draws faults at times, from kinds of equal weight.</summary>
    /// <param name="kinds">The kinds, of which a run has a subset.</param>
    /// <param name="keyOf">Names the draw of a kind.</param>
    /// <param name="pace">The times.</param>
    /// <param name="during">How long faults are injected.</param>
    /// <param name="lineOf">Completes a line from its time, its kind, and a function that draws its duration.</param>
    internal List<TLine> OfScript<TLine>(
        IReadOnlyList<MachineFaultKind> kinds, Func<MachineFaultKind, string> keyOf, ScriptPace pace, TimeSpan during,
        Func<TimeSpan, MachineFaultKind, Func<TimeSpan>, TLine> lineOf)
    {
        List<TLine> script = [];
        if (EnabledOf("script", kinds, keyOf) is not [_, ..] enabled)
        {
            return script;
        }

        int pauseMax = profile switch
        {
            Profiles.Lite => pace.LitePauseMax,
            Profiles.Brutal => pace.BrutalPauseMax,
            _ => Within("script.pause-max", pace.PauseMax),
        };
        int durationMax = Within("script.duration-max", pace.DurationMax);
        for (long at = Within("script.first", pace.First); at < during.TotalMilliseconds; at += DrawPause())
        {
            script.Add(lineOf(TimeSpan.FromMilliseconds(at), Pick("script.kind", enabled), DrawDuration));
        }

        return script;

        int DrawPause() => pace.PauseMin + draw("script.pause", pauseMax);

        TimeSpan DrawDuration() => TimeSpan.FromMilliseconds(draw("script.duration", durationMax));
    }

    /// <summary>Draws a number from a range, evenly over its octaves. Integer arithmetic gives the same result on every computer.</summary>
    internal int Spread(string name, int min, int max)
    {
        long low = (long)min << draw($"{name}.octave", 1 + int.Log2(Math.Max(1, (max - 1) / min)));
        return (int)low + draw(name, (int)(Math.Min(2 * low, max + 1L) - low));
    }

    internal T Pick<T>(string name, IReadOnlyList<T> items) => items[draw(name, items.Count)];

    private int Within(string name, Range range) => range.Start.Value + draw(name, range.End.Value - range.Start.Value);

    private T[] EnabledOf<T>(string name, IReadOnlyList<T> items, Func<T, string> keyOf) =>
        [.. items.Where(item => Enabled($"{name}.{keyOf(item)}"))];

    /// <summary>Returns the enabled items, but at least one.</summary>
    private T[] Subset<T>(string name, IReadOnlyList<T> items, Func<T, string> keyOf) =>
        EnabledOf(name, items, keyOf) is [_, ..] enabled ? enabled : [Pick(name, items)];
}
