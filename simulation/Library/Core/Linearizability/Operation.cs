namespace SimGraph.Simulation.Linearizability;

/// <summary>One call of one client, from invocation to response.</summary>
/// <typeparam name="TAction">The model's representation of a request and its response.</typeparam>
/// <param name="Client">The calling client. Its operations are sequential, except that an operation without a response never ends.</param>
/// <param name="Action">The request and its response.</param>
/// <param name="CalledAt">The invocation time, on any clock that orders calls and responses. In a file it is the line number.</param>
/// <param name="ReturnedAt">
/// The response time, or <see cref="Never"/> if the outcome is unknown. Such an operation may take effect at any time after its invocation,
/// or never.
/// </param>
internal sealed record Operation<TAction>(int Client, TAction Action, long CalledAt, long ReturnedAt)
{
    /// <summary>The end of an operation whose outcome is unknown.</summary>
    public const long Never = long.MaxValue;

    /// <summary>The position in the commit order that the system reports; null if it reports none. Only the witness uses it.</summary>
    public ulong? Position { get; init; }

    /// <summary>True if the outcome is unknown.</summary>
    public bool IsPending => ReturnedAt == Never;

    /// <summary>Returns the same call in the terms of another model.</summary>
    public Operation<TOther> With<TOther>(TOther action) => new(Client, action, CalledAt, ReturnedAt);
}
