using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace SimGraph.Simulation.Interception;

/// <summary>Replaces the lifetime that listens for Ctrl-C. A host starts it first, so it also prepares Kestrel.</summary>
internal sealed class SimulatedLifetime(IServiceProvider services) : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        services.GetRequiredService<KestrelAdapter>().Prepare();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
