using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Linux.Faults;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Driver.Sweeps;

/// <summary>One request between two machines of a run, and what a fault needs in order to hit it in the same run.</summary>
/// <param name="Client">The machine that sent it.</param>
/// <param name="Server">The machine to which it was sent.</param>
/// <param name="Text">The decoded request, without secrets.</param>
/// <param name="Shape">Equal for the calls between the same services that differ only in their values.</param>
internal sealed record ServiceCall(string Client, string Server, string Text, string Shape)
{
    /// <summary>The step in which it was sent.</summary>
    public long Step { get; init; }

    /// <summary>A text in its bytes; null if they are encrypted or compressed.</summary>
    public string? Marker { get; init; }

    /// <summary>The number of earlier requests between the two machines that have the <see cref="Marker"/>.</summary>
    public int EarlierRequests { get; init; }

    /// <summary>The same for the answers before its own; null if it got no answer.</summary>
    public int? EarlierAnswers { get; init; }

    /// <summary>Whether a fault still hits it after other faults have added retries of earlier calls.</summary>
    public bool IsUnique => Marker is not null && EarlierRequests == 0;

    public HostedFault LostRequest => new(MachineFaultKind.LoseInFlight, Client, TimeSpan.Zero)
    {
        Event = ConnectionTurns.Request, Other = Server, Containing = Marker, Skip = EarlierRequests,
    };

    /// <summary>Null if the call got no answer.</summary>
    public HostedFault? LostAnswer => EarlierAnswers is not { } earlier ? null : new(MachineFaultKind.LoseInFlight, Server, TimeSpan.Zero)
    {
        Event = ConnectionTurns.Answer, Other = Client, Containing = Marker, Skip = earlier,
    };
}
