namespace SimGraph.Hosting.Model.Suites;

/// <summary>A project or a test assembly that cannot run on this machine.</summary>
internal sealed record SkippedProject(string Name, string Reason);
