using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Database;

/// <summary>The programs and recordings of the option <c>--shipped</c>, which runs the server of the graph database.</summary>
internal static class ShippedScenario
{
    public const string ShippedName = "shipped";

    private static readonly string[] Projects =
        ["system/Server/SimGraph.Server.csproj", "properties/Shipped/Clients/SimGraph.ShippedClients.csproj"];

    /// <summary>Builds the server and its clients if the <see cref="Launcher"/> has started the tool.</summary>
    /// <exception cref="UsageException">One of them does not build.</exception>
    public static void Update(TextWriter progress, CancellationToken cancellation)
    {
        if (Launcher.IsUsed && Checkout.TryFind(Environment.CurrentDirectory) is { } checkout)
        {
            foreach (string project in Projects)
            {
                progress.WriteLine($"Building {project}");
                ProjectBuild.Run(Path.Join(checkout.Root, project), cancellation);
            }
        }
    }

    /// <summary>Refuses a recording without a system, whose scripts and faults would be skipped silently.</summary>
    /// <exception cref="UsageException">The recording is such a run of <c>--shipped</c>.</exception>
    public static void CheckRecording(RunArtifact artifact)
    {
        if (artifact.Scenario == ShippedName
            && artifact.Plan?.Contains($"\"{nameof(HostedPlan.System)}\":{{", StringComparison.Ordinal) != true)
        {
            throw new UsageException(
                "this run of --shipped was recorded by an earlier version, whose plans and seeds differ from those of this one. "
                    + "Replay it with that version, or search again with `simgraph host --shipped`");
        }
    }
}
