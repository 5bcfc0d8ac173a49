using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Native;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Repeats the health check of a container until its process ends.</summary>
internal sealed class ContainerHealth(Container container, HealthCheck check, Machine host, TimeProvider clock)
{
    private const string Starting = "starting";

    private readonly ContainerCommand _command = new(container, new JsonObject { ["Cmd"] = EngineJson.ArrayOf(check.Command!) }, host);
    private readonly NativeProgram _program = container.RequireProgram();
    private readonly TimeSpan _startEnds = host.World.Now + check.StartPeriod;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        container.Health = (Starting, 0);
        while (_program.IsAlive)
        {
            using var timeout = new CancellationTokenSource(check.Timeout, clock);
            bool isHealthy = await _command.RunAsync(new ContainerOutput(host, hasTerminal: false), timeout.Token) == 0;
            (string status, int streak) = container.Health.Value;
            bool isInStartPeriod = status == Starting && host.World.Now < _startEnds;
            if (!isInStartPeriod)
            {
                streak++;
            }

            container.Health = isHealthy ? ("healthy", 0) : (streak < check.Retries ? status : "unhealthy", streak);
            await clock.DelayAsync(check.Interval, cancellationToken);
        }
    }
}
