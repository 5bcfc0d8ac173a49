namespace SimGraph.Simulation.Viewer.Suites;

/// <summary>Names with what they have in common. A report shows the first few, and the page expands to all.</summary>
internal sealed record NameList(string Label, IReadOnlyList<string> Names);
