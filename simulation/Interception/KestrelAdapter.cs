using System.Reflection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.Extensions.Configuration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception;

/// <summary>Keeps Kestrel from starting a thread and from blocking. It is created after the server, so it is disposed first.</summary>
/// <param name="process">The process of the host.</param>
/// <param name="server">The web server; null if the host has none.</param>
/// <param name="settings">The settings of the host.</param>
internal sealed class KestrelAdapter(Incarnation process, IServer? server, IConfiguration settings) : IDisposable, IAsyncDisposable
{
    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromSeconds(1);

    private SimulatedTimer? _heartbeat;

    /// <summary>Call it before the server starts.</summary>
    public void Prepare()
    {
        // Kestrel checks its timeouts on a thread of its own, and has no option for that.
        object? context = server?.GetType().GetProperty("ServiceContext", RuntimeMembers.Any)?.GetValue(server);
        PropertyInfo? property = context is null ? null : RuntimeMembers.Property(context.GetType(), "Heartbeat");
        if (property?.GetValue(context) is not { } heartbeat)
        {
            return;
        }

        Action beat = RuntimeMembers.Method(property.PropertyType, "OnHeartbeat").CreateDelegate<Action>(heartbeat);
        property.SetValue(context, null);
        beat();
        _heartbeat = new SimulatedTimer(process, _ => beat(), state: null) { IsHousekeeping = static () => true };
        _heartbeat.Change(HeartbeatInterval, HeartbeatInterval);
        if (!NamesPorts(WebHostDefaults.HttpPortsKey) && !NamesPorts(WebHostDefaults.HttpsPortsKey))
        {
            settings[WebHostDefaults.ServerUrlsKey] ??= "http://*:80";
        }
    }

    // Kestrel's own disposal would block on this stop.
    public async ValueTask DisposeAsync()
    {
        await (_heartbeat is null ? Task.CompletedTask : server!.StopAsync(new CancellationToken(canceled: true)));
        Dispose();
    }

    public void Dispose() => _heartbeat?.Dispose();

    // The container images of .NET set a port in the environment, which must not change what a test does on a build server.
    private bool NamesPorts(string key) =>
        settings[key] is [_, ..] ports && ports != Environment.GetEnvironmentVariable($"ASPNETCORE_{key.ToUpperInvariant()}");
}
