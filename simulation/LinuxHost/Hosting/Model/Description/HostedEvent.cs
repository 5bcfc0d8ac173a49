namespace SimGraph.Hosting;

/// <summary>An event that a <see cref="HostedStep"/> waits for.</summary>
/// <param name="Name">
/// <c>request</c> when the service begins a turn on a TCP connection that it has opened; <c>answer</c> when it begins to reply to such a
/// turn; <c>message</c> for both; a kind of event as the event log prints it, such as <c>flush</c>; or the name of a <c>Reachable</c> or
/// <c>Sometimes</c> check.
/// </param>
/// <param name="Service">The service or replica on which the event occurs.</param>
public sealed record HostedEvent(string Name, string Service)
{
    /// <summary>The receiver of a request or answer; null for any.</summary>
    public string? To { get; init; }

    /// <summary>If set, only the requests with this text in the first 512 bytes of their first write count, or their answers.</summary>
    public string? Containing { get; init; }

    /// <summary>Which occurrence counts, from 1. Counting begins when the step has waited for its time.</summary>
    public int Number { get; init; } = 1;
}
