using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.StateMachine;

/// <summary>Settings of a <see cref="ReplicatedStateMachine"/>.</summary>
public sealed record StateMachineOptions
{
    /// <summary>
    /// Maximum number of client sessions; beyond it, the least recently used one is evicted. Must be the same on all members, because it
    /// affects results.
    /// </summary>
    public int SessionsMax { get; init; } = 10_000;

    /// <summary>The tree that holds the state. May differ between members.</summary>
    public LsmOptions Tree { get; init; } = new() { Folder = "state" };

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option and the allowed values.</exception>
    public void Validate()
    {
        if (SessionsMax is < 1 or > 1_000_000)
        {
            throw new ArgumentException($"{nameof(SessionsMax)} is {SessionsMax}, it must be between 1 and 1000000.");
        }
    }
}
