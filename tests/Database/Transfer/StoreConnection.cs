using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Tests.Transfer;

/// <summary>A connection to a single store that can lose a request, lose its response, or deliver the request late.</summary>
internal sealed class StoreConnection(StoreUnderTest store) : IGraphConnection
{
    private readonly AsyncLock _turn = new();
    private GraphCommand? _late;
    private int _lateAfter;
    private ulong _index = store.Tree.LastSequence;

    public int Sent { get; private set; }

    /// <summary>
    /// The 1-based number of the command at which the connection breaks until <see cref="Reconnect"/>, or 0 if it never breaks.
    /// </summary>
    public int BreaksAt { get; set; }

    /// <summary>What happens to the command at which the connection breaks.</summary>
    public Fate Fate { get; set; }

    /// <summary>Whether a late command has arrived.</summary>
    public bool WasLate { get; private set; }

    /// <summary>The number of reads that succeed before one fails, or negative if no read fails.</summary>
    public int ReadsUntilFailure { get; set; } = -1;

    /// <summary>Connects the next importer. A late command arrives after <paramref name="lateAfter"/> of its commands.</summary>
    public void Reconnect(int lateAfter)
    {
        (Sent, BreaksAt, _lateAfter) = (0, 0, lateAfter);
    }

    public async Task<GraphOutcome> WriteAsync(GraphCommand command, CancellationToken cancellationToken)
    {
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellationToken);
        Sent++;
        if (BreaksAt > 0 && Sent >= BreaksAt)
        {
            if (Sent == BreaksAt && Fate == Fate.Late)
            {
                _late = command;
            }
            else if (Sent == BreaksAt && Fate == Fate.Applied)
            {
                await ApplyAsync(command);
            }

            throw new IOException("the connection is lost");
        }

        if (_late is { } late && Sent > _lateAfter)
        {
            _late = null;
            WasLate = true;
            await ApplyAsync(late);
        }

        return await ApplyAsync(command);
    }

    public async Task<GraphAnswer> ReadAsync(GraphQuery query, CancellationToken cancellationToken)
    {
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellationToken);
        return ReadsUntilFailure-- == 0 ? throw new IOException("the read fails") : await store.AskAsync(query);
    }

    private Task<GraphOutcome> ApplyAsync(GraphCommand command) => store.ApplyAsync(command, ++_index);
}
