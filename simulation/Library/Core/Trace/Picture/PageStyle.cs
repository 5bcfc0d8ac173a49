namespace SimGraph.Simulation.Trace.Picture;

/// <summary>Fonts and colours of a page with a picture.</summary>
internal static class PageStyle
{
    public const string Mono = "ui-monospace, 'DejaVu Sans Mono', Menlo, Consolas, monospace";

    public const string Sheet =
        $$"""
        body { margin: 2rem; background: #ffffff; color: #1d2126; font: 15px/1.5 system-ui, 'DejaVu Sans', sans-serif; }
        h1 { font-size: 1.4rem; margin: 0 0 .3rem; }
        p { margin: .2rem 0; max-width: 60rem; }
        pre { background: #f6f7f9; border: 1px solid #e2e5e9; padding: .8rem 1rem; overflow-x: auto; font: 13px/1.45 {{Mono}}; }
        .figure { overflow-x: auto; border: 1px solid #e2e5e9; border-radius: 6px; margin: .6rem 0; }
        """;
}
