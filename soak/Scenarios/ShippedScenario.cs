using System.Globalization;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Processes;
#if !MINIMAL
using SimGraph.Properties.Tracing;
using SimGraph.Shipped;
#endif

namespace SimGraph.Soak.Scenarios;

/// <summary>Connects the option <c>--shipped</c> to the systems in <c>properties/Shipped</c>.</summary>
internal static class ShippedScenario
{
    public const string ShippedName = "shipped";
    private static readonly TimeSpan DefaultRunTimeout = TimeSpan.FromMinutes(10);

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

    /// <exception cref="UsageException">The current folder is not in a built checkout.</exception>
    public static HostedScenario Create(Action<string>? print, WarmPool? warm = null, TimeSpan? runLimit = null, bool findsRaces = false)
    {
#if MINIMAL
        throw new UsageException(MinimalInstallation.Lacks("the graph database"));
#else
        TimeSpan runTimeout = runLimit ?? DefaultRunTimeout;
        Checkout checkout = Checkout.TryFind(Environment.CurrentDirectory)
            ?? throw new UsageException("--shipped must be run in a checkout of SimGraph");

        // Each seed picks one of many systems, so a short campaign cannot reach every step of their scripts.
        var options = new HostedPlan { ChecksLeaks = true, RunTimeout = runTimeout, IgnoredChecks = [HostedChecks.Inconclusive] };
        try
        {
            var cluster = new ShippedCluster(checkout.Root, "Release");
            IReadOnlyList<HostedSystem> systems = findsRaces ? [cluster.DescribeRaces()] : cluster.DescribeAll();
            string arguments = findsRaces ? "--shipped --races" : "--shipped";
            return new HostedScenario([.. systems.Select(system => SystemPlan.Of(system, options))])
            {
                Label = ShippedName,
                Arguments = runTimeout == DefaultRunTimeout ? arguments
                    : string.Create(CultureInfo.InvariantCulture, $"{arguments} --run-limit {runTimeout.TotalSeconds:0}s"),
                Protocols = DatabaseProtocols.All,
                Print = print,
                Warm = warm,
            };
        }
        catch (FileNotFoundException exception)
        {
            throw new UsageException(exception.Message);
        }
#endif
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
