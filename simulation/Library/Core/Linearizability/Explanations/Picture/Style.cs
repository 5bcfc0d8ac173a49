using SimGraph.Simulation.Trace.Picture;

namespace SimGraph.Simulation.Linearizability.Explanations.Picture;

/// <summary>The picture's colours, dark on light. Dashes and font weight carry the same information for colour-blind readers.</summary>
internal static class Style
{
    public const string Page =
        PageStyle.Sheet +
        """

        h2 { font-size: 1.1rem; margin: 2rem 0 .3rem; }
        .key { display: inline-block; padding: 0 .5rem; border: 1px solid; border-radius: 4px; margin-right: .4rem; font-size: 13px; }
        """;

    public static (string Fill, string Stroke, string Text) Of(BarKind kind) => kind switch
    {
        BarKind.Write => ("#dce9f7", "#3f6fa3", "#16324f"),
        BarKind.Read => ("#e4f1e1", "#5b8f4f", "#1f3d18"),
        BarKind.Unknown => ("#f3f3f3", "#8a8f96", "#4a5058"),
        _ => ("#fbdad6", "#b3261e", "#7a130d"),
    };
}
