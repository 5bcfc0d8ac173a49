using System.Reflection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception;

/// <summary>Replaces the lifetime that listens for Ctrl-C. A host starts it first, so it also prepares Kestrel.</summary>
internal sealed class SimulatedLifetime(Incarnation process, IServiceProvider services) : IHostLifetime, IDisposable
{
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(1);

    private SimulatedTimer? _heartbeat;

    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        if (services.GetService<IServer>() is { } server && DotNetCode.Includes(server.GetType().Assembly)
            && server.GetType().GetProperty("ServiceContext", RuntimeMembers.Any)?.GetValue(server) is { } kestrel)
        {
            services.GetRequiredService<IConfiguration>()[WebHostDefaults.ServerUrlsKey] ??= "http://*:80";
            ReplaceHeartbeat(kestrel);
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _heartbeat?.Dispose();

    // Kestrel checks its timeouts on a thread of its own, and has no option for that.
    private void ReplaceHeartbeat(object kestrel)
    {
        PropertyInfo property = RuntimeMembers.Property(kestrel.GetType(), "Heartbeat");
        if (property.GetValue(kestrel) is not { } heartbeat)
        {
            return;
        }

        Action beat = RuntimeMembers.Method(property.PropertyType, "OnHeartbeat").CreateDelegate<Action>(heartbeat);
        property.SetValue(kestrel, null);
        beat();
        _heartbeat = new SimulatedTimer(process, _ => beat(), state: null) { IsHousekeeping = true };
        _heartbeat.Change(HeartbeatInterval, HeartbeatInterval);
    }
}
