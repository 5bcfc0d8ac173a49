using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Suites.Guest.Hosts;

/// <summary>One host of the application in the process of the tests.</summary>
internal sealed class ApplicationHost(HostLife life)
{
    public HostLife Life => life;

    /// <summary>The <c>WebApplicationFactory</c> that has started it, if any.</summary>
    public object? Factory { get; set; }

    /// <summary>Null if the factory has built the host without running the entry point.</summary>
    public HostedThread? Main { get; set; }

    /// <summary>Null until its pipeline is built.</summary>
    public WebHostParts? Parts { get; set; }

    /// <summary>The request that its server must answer before it stops.</summary>
    public Task? Draining { get; set; }

    /// <summary>The first of the application's work that was about to act after a graceful stop.</summary>
    public StopEvidence? Survivor { get; set; }
}
