// The simulator checks for threads, timers, sockets and files when Main returns. Main therefore returns as soon as the first stop has
// returned, and cleans up nothing itself.

using System.Diagnostics;
using System.Text.Json;
using SimGraph.Runtime;
using SimGraph.StoppedComponents;

HostedStopPlan plan = JsonSerializer.Deserialize<HostedStopPlan>(args[2])!;
var setup = new Setup(plan, secrets: args[3]);
HostedComponent component = args[1] switch
{
    "NetMqSockets" => new MessageSocketStops(setup),
    "TlsNetwork" => new TlsListenerStops(setup),
    "TlsConnection" => new TlsConnectionStops(setup),
    "ProcessTelemetry" => new TelemetryStops(setup),
    "HttpHost" => new HttpHostStops(setup),
    "ServerHost" => new ServerStops(setup, isReadReplica: false),
    "ReadReplicaHost" => new ServerStops(setup, isReadReplica: true),
    _ => throw new ArgumentException($"there is no component '{args[1]}'"),
};

if (args[0] == Setup.Peer)
{
    await (plan.Peer switch
    {
        PeerBehavior.Working => component.RunPeerAsync(),
        PeerBehavior.Silent => Peers.StaySilentAsync(),
        _ => Task.CompletedTask,
    });
    await Task.Delay(Timeout.Infinite);
}

await component.StartAsync();
await Task.Delay(plan.Moment);

Task[] stops = [.. Enumerable.Range(0, plan.Stops).Select(_ => Task.Run(component.StopAsync))];
await await Task.WhenAny(stops).WaitAsync(component.Bound);

// Other stops and pending calls may still have to unwind, but must not wait for anything. Each step takes virtual microseconds.
var watch = Stopwatch.StartNew();
await Task.WhenAll([.. stops, .. component.Calls, component.StopAsync()]).WaitAsync(component.Bound);
if (watch.Elapsed > TimeSpan.FromMilliseconds(1))
{
    throw new InvariantViolationException($"a call or another stop ended {watch.Elapsed} after the first stop had returned");
}
