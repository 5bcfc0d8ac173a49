namespace SimGraph.Simulation.Viewer.Suites;

/// <summary>The lines of one file around the places of a finding.</summary>
/// <param name="Path">Relative to the current folder.</param>
/// <param name="Lines">Empty if the file has changed since its build.</param>
internal sealed record SourceExcerpt(string Path, IReadOnlyList<SourceExcerpt.Line> Lines)
{
    /// <param name="Number">Counted from 1.</param>
    /// <param name="Parts">Its text.</param>
    /// <param name="Steps">The steps of the diagram at this line; null for a line that is only context.</param>
    internal sealed record Line(int Number, IReadOnlyList<string> Parts, IReadOnlyList<int>? Steps);
}
