using System.Globalization;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Properties.Tracing;
using SimGraph.Rules.Exceptions;
using SimGraph.Shipped;
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Database;

/// <summary>Connects the option <c>--shipped</c> to the systems in <c>properties/Shipped</c>.</summary>
internal static class ShippedSystems
{
    private static readonly TimeSpan DefaultRunTimeout = TimeSpan.FromMinutes(10);

    /// <exception cref="UsageException">The current folder is not in a built checkout.</exception>
    public static HostedScenario Create(Action<string>? print, WarmPool? warm, TimeSpan? runLimit, bool findsRaces)
    {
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
                Label = ShippedScenario.ShippedName,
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
    }
}
