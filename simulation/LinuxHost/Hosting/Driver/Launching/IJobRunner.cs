using SimGraph.Hosting.Model.Channel;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>Executes the simulated jobs that prepare servers: in a child process for hosted runs, and in place for a scenario.</summary>
internal interface IJobRunner
{
    /// <summary>The folder of all caches.</summary>
    string Cache { get; }

    /// <param name="request">A run of one native program.</param>
    /// <param name="print">Receives each line that it prints.</param>
    /// <param name="abort">Kills it.</param>
    RunResult RunJob(HostedRequest request, Action<string> print, CancellationToken abort);
}
