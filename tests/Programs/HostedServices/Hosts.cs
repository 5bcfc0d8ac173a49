using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace SimGraph.HostedServices;

/// <summary>Servers that end in unusual ways.</summary>
internal static class Hosts
{
    public static async Task RunFailingWorkerAsync()
    {
        using IHost host = Create(static async token =>
        {
            await Task.Delay(500, token);
            throw new FormatException("the worker fails");
        });
        await host.RunAsync();
    }

    // A stop cancels the running worker, and then the start.
    public static async Task StartSlowlyAsync()
    {
        using IHost host = Create(static token => Task.Delay(Timeout.Infinite, token));
        await host.StartAsync();
        try
        {
            await Task.Delay(TimeSpan.FromHours(1), host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping);
        }
        finally
        {
            await host.StopAsync();
        }
    }

    public static async Task HideFailedStartAsync()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddHostedService<Worker>(static _ => throw new FormatException("a wrong setting"));
        await builder.Build().RunAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public static async Task ListenBrieflyAsync()
    {
        using var listener = new TcpListener(IPAddress.Any, 80);
        listener.Start();
        await Task.Delay(100);
    }

    private static IHost Create(Func<CancellationToken, Task> work)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddHostedService(_ => new Worker(work));
        return builder.Build();
    }

    private sealed class Worker(Func<CancellationToken, Task> work) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => work(stoppingToken);
    }
}
