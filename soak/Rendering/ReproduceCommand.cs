using System.Globalization;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Rendering;

/// <summary>The command that a person copies to bring a run back.</summary>
internal static class ReproduceCommand
{
    private const string Project = "soak";

    /// <summary>Lies beside the programs of an installed tool.</summary>
    private const string ToolSettings = "DotnetToolSettings.xml";

    public static string For(IScenario scenario, string profile, ulong seed) =>
        scenario is HostedScenario hosted
            ? FormattableString.Invariant($"{Invocation()} host --seed {seed} --profile {profile} {hosted.ToOptions()}")
            : FormattableString.Invariant(
                $"{Invocation()} repro {seed} --scenario {scenario.Name} --profile {profile}{AssemblyOf(scenario)}");

    /// <summary>For a varied run of a soak session that has no recording.</summary>
    public static string ForVariant(IScenario scenario, string profile, ulong seed, string variant) =>
        $"{Invocation()} run --from {seed} --seeds 1 --scenario {scenario.Name} --profile {profile}{AssemblyOf(scenario)} "
            + $"--variant \"{variant}\"";

    /// <summary>For a batch of a test that a soak session has explored.</summary>
    public static string ForTest(string test, ulong seed) => $"{Invocation()} repro {seed} --scenario {test}";

    /// <summary>For a recorded run.</summary>
    public static string For(string artifactPath, IScenario scenario) => $"{For(artifactPath)}{AssemblyOf(scenario)}";

    /// <summary>For a trace that says itself what it is of.</summary>
    public static string For(string tracePath) => $"{Invocation()} repro {tracePath}";

    /// <summary>To make a recorded run small.</summary>
    public static string Shrink(string artifactPath, IScenario scenario) => $"{Invocation()} shrink {artifactPath}{AssemblyOf(scenario)}";

    private static string AssemblyOf(IScenario scenario) => ScenarioAssembly.PathOf(scenario) switch
    {
        null => string.Empty,
        { } path when path.Contains(' ', StringComparison.Ordinal) => $" --assembly \"{path}\"",
        { } path => $" --assembly {path}",
    };

    /// <summary>How this process was likely called: through the project from a checkout, as an installed tool, or as a program.</summary>
    private static string Invocation()
    {
        string folder = AppContext.BaseDirectory;
        string checkout = Path.Combine(Environment.CurrentDirectory, Project);
        if (folder.StartsWith(checkout + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            && File.Exists(Path.Combine(checkout, "SimGraph.Soak.csproj")))
        {
            string configuration = folder.Contains(
                $"{Path.DirectorySeparatorChar}Release{Path.DirectorySeparatorChar}", StringComparison.Ordinal) ? "-c Release "
                    : string.Empty;
            return $"dotnet run {configuration}--project {Project} --";
        }

        if (File.Exists(Path.Combine(folder, ToolSettings)))
        {
            return "simgraph";
        }

        string process = Path.GetFileNameWithoutExtension(Environment.ProcessPath ?? string.Empty);
        return process switch
        {
            "simgraph" => Environment.ProcessPath!,
            "dotnet" => $"dotnet {Path.Combine(folder, "simgraph.dll")}",
            _ => "simgraph",
        };
    }
}
