namespace SimGraph.Hosting.Suites.Model;

/// <summary>How a test assembly was built, so that a replay can build it again.</summary>
/// <param name="Path">The project, or the assembly if the user has passed that. It is relative to the folder of the plan.</param>
/// <param name="Configuration">The configuration.</param>
/// <param name="Framework">Null for the newest one that can run.</param>
/// <param name="Properties">The MSBuild properties, without those that have secrets.</param>
internal sealed record TestSource(string Path, string Configuration, string? Framework, IReadOnlyList<string> Properties);
