using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Hosting.Contracts;

namespace SimGraph.TestRunner.Web;

/// <summary>Stops a host as SIGTERM does, and lists its background services.</summary>
internal sealed class HostControl(IServiceProvider services)
{
    private BackgroundService[]? _workers;

    public async Task StopAsync(bool hasEntryPoint)
    {
        if (hasEntryPoint)
        {
            services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
            return;
        }

        using IHost host = services.GetRequiredService<IHost>();
        await host.StopAsync();
    }

    /// <summary>The first call must precede the stop.</summary>
    public WorkerStatus[] Workers()
    {
        _workers ??= [.. services.GetServices<IHostedService>().OfType<BackgroundService>()];
        return Array.ConvertAll(_workers, static one => new WorkerStatus(one.GetType(), one.ExecuteTask is not { IsCompleted: false }));
    }
}
