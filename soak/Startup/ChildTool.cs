namespace SimGraph.Soak.Startup;

/// <summary>The commands and the variable with which this tool starts itself, or another build of itself.</summary>
internal static class ChildTool
{
    public const string Run = "run";
    public const string Host = "host";
    public const string Worker = "soak-worker";
    public const string CoyoteTests = "coyote-tests";
    public const string RepeatRuns = "repeat-runs";

    /// <summary>
    /// A parent that reads only <c>--summary</c> sets this variable to 1. It is not an option, because the child may be the build of an
    /// older commit, which would refuse it.
    /// </summary>
    public const string VerdictOnlyName = "SIMGRAPH_VERDICT_ONLY";

    /// <summary>The file that <c>dotnet exec</c> takes to start this build of the tool.</summary>
    public static string EntryAssembly => Path.Join(AppContext.BaseDirectory, "simgraph.dll");

    /// <summary>The arguments of <c>dotnet</c> that run the Coyote tests of a user's assembly.</summary>
    public static string[] CoyoteTestsOf(string assembly) =>
        ["exec", .. InterceptedRestart.HostOptionsOf(assembly), EntryAssembly, CoyoteTests, Path.GetFullPath(assembly)];
}
