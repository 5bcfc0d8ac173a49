namespace SimGraph.Simulation.Viewer.Suites;

/// <summary>The rows in which two executions differ.</summary>
/// <param name="Actual">Names the execution with the fault.</param>
/// <param name="Expected">Names the other one.</param>
/// <param name="Rows">The first differences.</param>
/// <param name="Omitted">The number of further ones.</param>
internal sealed record RowTable(string Actual, string Expected, IReadOnlyList<RowTable.Row> Rows, int Omitted)
{
    /// <param name="Name">The table with the key, or a call.</param>
    /// <param name="Column">Empty for a whole row.</param>
    /// <param name="Actual">The change under the fault.</param>
    /// <param name="Expected">The change without it.</param>
    internal sealed record Row(string Name, string Column, string Actual, string Expected);
}
