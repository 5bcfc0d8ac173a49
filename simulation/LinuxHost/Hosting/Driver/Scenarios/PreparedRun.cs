using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Scenarios;

/// <summary>A run whose programs are built, and whose data folders exist.</summary>
/// <param name="Request">What the guest is to execute.</param>
/// <param name="Launcher">Starts the processes of its scenario.</param>
/// <param name="IsWarm">Whether it gets a process of a pool.</param>
/// <param name="Launch">Executes a request. The second argument prepares the containers that the workload starts, if any.</param>
internal sealed record PreparedRun(
    HostedRequest Request, RunLauncher Launcher, bool IsWarm,
    Func<HostedRequest, Func<ContainerRequest, PreparedContainer>?, RunResult> Launch);
