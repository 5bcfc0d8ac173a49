using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception;

/// <summary>Replaces the lifetime that listens for Ctrl-C. A host starts it first, so it also prepares the host.</summary>
internal sealed class SimulatedLifetime(Incarnation process, IServiceProvider services) : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        services.GetRequiredService<KestrelAdapter>().Prepare();
        CaughtExceptions.Watch(process, services);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
