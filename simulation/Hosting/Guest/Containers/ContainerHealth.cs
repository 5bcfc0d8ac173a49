using System.Text.Json.Nodes;
using SimGraph.Hosting.Native;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Containers;

/// <summary>Repeats the health check of a container until its process ends.</summary>
internal sealed class ContainerHealth(Container container, JsonNode check, string[] words, Machine host, TimeProvider clock)
{
    private const string Starting = "starting";
    private const int DefaultRetries = 3;

    private static readonly TimeSpan DefaultTime = TimeSpan.FromSeconds(30);

    private readonly ContainerCommand _command = new(container, new JsonObject { ["Cmd"] = EngineJson.ArrayOf(words) }, host);
    private readonly NativeProgram _program = container.RequireProgram();
    private readonly TimeSpan _interval = DurationOf(check["Interval"]) ?? DefaultTime;
    private readonly TimeSpan _timeout = DurationOf(check["Timeout"]) ?? DefaultTime;
    private readonly TimeSpan _startEnds = host.World.Now + (DurationOf(check["StartPeriod"]) ?? TimeSpan.Zero);
    private readonly int _retries = (int?)check["Retries"] is > 0 and int retries ? retries : DefaultRetries;

    /// <summary>Returns null if the container has no health check, or has ended.</summary>
    public static ContainerHealth? Of(Container container, Machine host, TimeProvider clock)
    {
        JsonNode? check = container.Program is null ? null : container.Config["Healthcheck"];
        return (check?["Test"]).Texts() switch
        {
            ["CMD", .. var words] => new(container, check!, words, host, clock),
            ["CMD-SHELL", .. var words] => new(container, check!, ["/bin/sh", "-c", .. words], host, clock),
            _ => null,
        };
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        container.Health = (Starting, 0);
        while (_program.IsAlive)
        {
            using var timeout = new CancellationTokenSource(_timeout, clock);
            bool isHealthy = await _command.RunAsync(new ContainerOutput(host, hasTerminal: false), timeout.Token) == 0;
            (string status, int streak) = container.Health.Value;
            streak += status == Starting && host.World.Now < _startEnds ? 0 : 1;
            container.Health = isHealthy ? ("healthy", 0) : (streak < _retries ? status : "unhealthy", streak);
            await clock.DelayAsync(_interval, cancellationToken);
        }
    }

    private static TimeSpan? DurationOf(JsonNode? nanoseconds) =>
        (long?)nanoseconds is > 0 and long value ? TimeSpan.FromTicks(value / TimeSpan.NanosecondsPerTick) : null;
}
