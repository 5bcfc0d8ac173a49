using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>A state that is being received. Owned by the loop; ends by being installed or abandoned.</summary>
internal sealed class StateReceipt(ulong request, StagedState staged)
{
    /// <summary>The number of the catch-up request that this state answers.</summary>
    public ulong Request => request;

    public StagedState Staged => staged;

    /// <summary>The number of the next expected chunk.</summary>
    public uint Next { get; private set; }

    public bool Expects(in StateChunkMessage chunk) =>
        chunk.Request == request && chunk.Number == Next && chunk.Position == staged.Position;

    /// <summary>Adds the next chunk. True if it was the last, and the state is complete and durable.</summary>
    /// <exception cref="FormatException">The received data does not match the data that was sent.</exception>
    public async Task<bool> AddAsync(StateChunkMessage chunk, CancellationToken cancellationToken)
    {
        Next++;
        if (!chunk.Data.IsEmpty)
        {
            await staged.AddAsync(chunk.Data, cancellationToken);
        }

        if (chunk.IsLast)
        {
            await staged.CompleteAsync(chunk.StateLength, chunk.StateHash, cancellationToken);
        }

        return chunk.IsLast;
    }
}
