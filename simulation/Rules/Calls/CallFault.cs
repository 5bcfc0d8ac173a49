using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Rules.Calls;

/// <summary>Defines a fault of a single call. Connections know only the actions; trials, sweeps and reports read the rest.</summary>
/// <param name="Kind">Its name in plans and scripts.</param>
/// <param name="Action">What happens.</param>
/// <param name="Part">The message to which that happens.</param>
internal sealed record CallFault(MachineFaultKind Kind, CallAction Action, CallPart Part)
{
    public static IReadOnlyList<CallFault> All { get; } =
    [
        new(RequestLost, CallAction.Lose, CallPart.Request)
        {
            ImpliedBy = ResetConnections,
            Story = static _ => "the connection is reset",
            Condition = static server => server?.Role switch
            {
                ServerRole.Broker => "the connection to the broker breaks",
                ServerRole.Service => "an HTTP connection breaks",
                ServerRole.Cache => $"the connection to {server.Name} breaks",
                _ => "the database connection breaks",
            },
        },
        new(AnswerLost, CallAction.Lose, CallPart.Answer)
        {
            ImpliedBy = LoseInFlight,
            Story = static server => $"the answer is lost, but {server} has received the call",
            Condition = static server => server?.Role switch
            {
                ServerRole.Broker => "a confirmation of the broker is lost",
                ServerRole.Service => "the answer to an HTTP call is lost",
                ServerRole.Cache => $"an answer of {server.Name} is lost",
                _ => "an answer of the database is lost",
            },
        },
        new(TransientError, CallAction.Refuse, CallPart.Request)
        {
            Story = static server => $"{server} refuses the next call with a transient error",
            Condition = static server => server?.Role switch
            {
                ServerRole.Broker => "the broker refuses a message",
                ServerRole.Service => "an HTTP call gets status 503",
                ServerRole.Cache => $"{server.Name} refuses a command",
                _ => server == CallProtocol.Sqlite ? "the database is locked" : "the database reports a transient error",
            },
        },
        new(Hold, CallAction.Hold, CallPart.Request)
        {
            IsTriedByDefault = false,

            // Long enough for a request that does not wait for the held one, and shorter than the usual timeouts of a call.
            Duration = TimeSpan.FromMilliseconds(800),
            Story = static _ => "the next call is delayed",
            Condition = static _ => "a call is delayed",
        },
        new(Redelivery, CallAction.Refuse, CallPart.Answer)
        {
            ImpliedBy = LoseInFlight,
            Story = static server => $"the acknowledgement is lost, so {server} delivers the message again",
            Condition = static _ => "a message is delivered twice",
        },
    ];

    /// <summary>Whether trials and sweeps inject it even if no list of faults names it.</summary>
    public bool IsTriedByDefault { get; private init; } = true;

    /// <summary>A list of faults with this kind also allows the fault, because that kind can have the same effect.</summary>
    public MachineFaultKind? ImpliedBy { get; private init; }

    /// <summary>How long trials and sweeps hold the message.</summary>
    public TimeSpan Duration { get; private init; }

    /// <summary>Receives the name of the server, and returns the line of the fault in a story.</summary>
    public required Func<string, string> Story { get; init; }

    /// <summary>Returns a clause that follows "if".</summary>
    public required Func<CallProtocol?, string> Condition { get; init; }

    /// <exception cref="NotSupportedException">The kind is not that of a call.</exception>
    public static CallFault Of(MachineFaultKind kind) =>
        All.FirstOrDefault(fault => fault.Kind == kind) ?? throw new NotSupportedException($"{kind} is no fault of a call");

    /// <summary>Returns the faults that need only one of these actions.</summary>
    public static MachineFaultKind[] With(CallPart part, params CallAction[] actions) =>
        [.. All.Where(fault => fault.Part == part && actions.Contains(fault.Action)).Select(static fault => fault.Kind)];

    /// <summary>Returns the faults of a request and its answer on a network.</summary>
    public static MachineFaultKind[] OfRoundTrip(bool canBeRefused) =>
    [
        .. With(CallPart.Request, CallAction.Lose, CallAction.Hold),
        .. With(CallPart.Answer, CallAction.Lose, CallAction.Hold),
        .. canBeRefused ? With(CallPart.Request, CallAction.Refuse) : [],
    ];
}
