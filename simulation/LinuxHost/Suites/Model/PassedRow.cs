namespace SimGraph.Hosting.Suites.Model;

/// <summary>A data row of a test that has passed.</summary>
/// <param name="Name">As its framework displays it, with its arguments.</param>
/// <param name="End">The virtual time of its end.</param>
internal sealed record PassedRow(string Name, TimeSpan End);
