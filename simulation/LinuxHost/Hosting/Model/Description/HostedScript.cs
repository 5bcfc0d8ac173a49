namespace SimGraph.Hosting;

/// <summary>Steps that are executed one after the other. The scripts of one phase run at the same time.</summary>
/// <param name="Steps">The steps, in order.</param>
public sealed record HostedScript(params IReadOnlyList<HostedStep> Steps)
{
    /// <summary>When the script runs.</summary>
    public ScriptPhase Phase { get; init; }
}
