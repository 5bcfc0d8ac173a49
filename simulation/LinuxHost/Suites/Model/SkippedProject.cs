namespace SimGraph.Hosting.Suites.Model;

/// <summary>A project or a test assembly that cannot run on this machine.</summary>
internal sealed record SkippedProject(string Name, string Reason)
{
    /// <summary>Whether it could run with more time.</summary>
    public bool IsLate { get; private init; }

    public static SkippedProject Late(string name) => new(name, "not reached within --time") { IsLate = true };
}
