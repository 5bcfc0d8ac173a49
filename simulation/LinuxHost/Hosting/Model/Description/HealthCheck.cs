using System.Text.Json.Serialization;

namespace SimGraph.Hosting;

/// <summary>A check that runs on the machine of a service, and decides when the service is healthy.</summary>
/// <param name="Address">
/// An <c>http</c> address whose answer to GET must have a status below 400, or <c>tcp://localhost:PORT</c>, which must accept a connection.
/// With <c>postgres://localhost</c>, <c>redis://localhost</c> or <c>nats://localhost</c>, such a server must accept clients on any port.
/// </param>
public sealed record HealthCheck(string Address)
{
    /// <summary>The time between two checks. Defaults to 1 second.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The time after which a check fails. Defaults to 30 seconds.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The time after a start in which failed checks do not count. Defaults to 1 minute.</summary>
    public TimeSpan StartPeriod { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>The number of consecutive failures that make the service unhealthy. Defaults to 3.</summary>
    public int Retries { get; init; } = 3;

    /// <summary>The command that runs in the service's image, and must exit with 0. <see cref="Address"/> then only names it.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? Command { get; init; }
}
