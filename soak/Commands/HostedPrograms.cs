using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Reuse;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Tools.Shipped;

namespace SimGraph.Soak.Commands;

/// <summary>Creates and prepares the scenarios of hosted programs.</summary>
internal static class HostedPrograms
{
    /// <summary>The scenario of a recorded run; null if the run did not use hosted programs.</summary>
    /// <exception cref="UsageException">The programs no longer exist, or cannot run here.</exception>
    public static IScenario? Of(RunArtifact artifact, Action<string>? print)
    {
        if (artifact is not { Scenario: HostedScenario.ScenarioName or ShippedScenario.ShippedName, Plan: { } plan })
        {
            return null;
        }

        try
        {
            HostedScenario recorded = HostedScenario.Of(plan, print: print);
            bool isShipped = artifact.Scenario == ShippedScenario.ShippedName;
            return Prepare(isShipped ? Shipped(ShippedScenario.DefaultRunTimeout, print, warm: null) : recorded, CancellationToken.None);
        }
        catch (FormatException exception)
        {
            throw new UsageException(exception.Message);
        }
    }

    /// <exception cref="UsageException">The current folder is not in a built checkout.</exception>
    public static HostedScenario Shipped(TimeSpan runTimeout, Action<string>? print, WarmPool? warm)
    {
        Checkout checkout = Checkout.TryFind(Environment.CurrentDirectory)
            ?? throw new UsageException("--shipped must be run in a checkout of SimGraph");
        return new ShippedScenario(new ShippedCluster(checkout.Root, "Release"), runTimeout) { Print = print, Warm = warm };
    }

    /// <summary>Creates the private runtime if it does not exist yet.</summary>
    /// <exception cref="UsageException">The runtime cannot be created here, or the programs cannot share one.</exception>
    public static HostedScenario Prepare(HostedScenario scenario, CancellationToken cancellation)
    {
        try
        {
            scenario.Prepare(cancellation);
            return scenario;
        }
        catch (Exception exception) when (exception is PrivateRuntimeException or FormatException)
        {
            throw new UsageException(exception.Message);
        }
    }
}
