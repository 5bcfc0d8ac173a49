// The client of a cluster. Writes are applied exactly once, in a session. If a write's outcome cannot be determined, because the caller
// cancelled or the session expired, it is reported as unknown, never as failed or done.
//
// Every operation ends within its timeout, whatever the cluster and the network do, and every buffer and queue is bounded.
//
// Concurrency model: operations run one at a time. The client starts no tasks, so stopping it just refuses new operations, cancels the
// current one, and closes the connection.

using System.Buffers;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;

namespace SimGraph.Replication.Client;

/// <summary>Reads and writes the graph of a cluster. Thread-safe; one operation at a time.</summary>
/// <remarks>
/// A client belongs to the first cluster that serves it, and refuses one that is created again under the same name. For concurrent writes,
/// create several clients with <see cref="SharedConnections.CreateClient"/>.
/// </remarks>
public sealed class GraphClient
{
    private readonly IPlatform _platform;
    private readonly ClusterCaller _caller;
    private readonly ClusterCaller _smallWrites;
    private readonly OperationTurns _turns;
    private readonly WriteSession _session;
    private ArrayBufferWriter<byte> _encoded = new();

    /// <param name="platform">Clock, network and randomness.</param>
    /// <param name="options">Validated here.</param>
    /// <exception cref="ArgumentException">The options are invalid.</exception>
    public GraphClient(IPlatform platform, ClientOptions options)
        : this(platform, options, shared: null)
    {
    }

    internal GraphClient(IPlatform platform, ClientOptions options, SharedConnections? shared)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        var binding = new ClusterBinding(options);
        _caller = new ClusterCaller(platform, options, binding);
        _smallWrites = shared is null ? _caller : new ClusterCaller(platform, options, binding, shared);
        _turns = new OperationTurns(platform.Clock, options.OperationLimit, options.OperationsMax, nameof(GraphClient));
        _session = new WriteSession(platform, SubmitAsync);
    }

    /// <summary>The session and request number of the last write, which identify it in the log. The session is 0 if none is open.</summary>
    public (ulong Session, ulong Request) LastWrite => (_session.Id, _session.LastRequest);

    /// <summary>
    /// Applies a command exactly once and returns its outcome. Waits for the acknowledgement that the cluster is configured for, and at
    /// least until the command is applied.
    /// </summary>
    /// <exception cref="OutcomeUnknownException">The command was sent, and may or may not be applied.</exception>
    /// <exception cref="RequestRefusedException">
    /// The command cannot be served, or too many operations of this client are waiting; it was not applied.
    /// </exception>
    /// <exception cref="TimeoutException">No leader answered in time; the command was not applied.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; the command was not applied.</exception>
    /// <exception cref="ObjectDisposedException">The client is stopped; the command was not applied.</exception>
    public async Task<GraphOutcome> WriteAsync(GraphCommand command, CancellationToken cancellationToken) =>
        (await WriteAsync(command, RequestKind.Command, cancellationToken)).GetOrThrow().Outcome!;

    /// <summary>Applies a command at most once, and returns when it has the requested acknowledgement.</summary>
    /// <returns>
    /// The command's outcome or, for an asynchronous acknowledgement, confirmation that the leader has it. Such a write is applied once or
    /// never, and the client does not learn which.
    /// </returns>
    /// <exception cref="OutcomeUnknownException">
    /// The command was sent, and either may or may not be applied, or has not reached every required member.
    /// </exception>
    /// <exception cref="RequestRefusedException">
    /// The command cannot be served, or too many operations of this client are waiting; it was not applied.
    /// </exception>
    /// <exception cref="TimeoutException">No leader answered in time; the command was not applied.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; the command was not applied.</exception>
    /// <exception cref="ObjectDisposedException">The client is stopped; the command was not applied.</exception>
    public async Task<WriteAnswer> WriteAsync(
        GraphCommand command, WriteAcknowledgement acknowledgement, CancellationToken cancellationToken) =>
        (await WriteAsync(command, KindOf(acknowledgement), cancellationToken)).GetOrThrow();

    /// <summary>Answers a query with the state after every write that was acknowledged before the call (linearizable).</summary>
    /// <exception cref="RequestRefusedException">The query cannot be served, or too many operations of this client are waiting.</exception>
    /// <exception cref="TimeoutException">No leader answered in time.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The client is stopped.</exception>
    public Task<GraphAnswer> ReadAsync(GraphQuery query, CancellationToken cancellationToken) =>
        ReadAsync(query, ReadMode.Quorum, cancellationToken);

    /// <summary>
    /// Answers a query with the state after every write that was acknowledged before the call, using the given read mode.
    /// </summary>
    /// <exception cref="RequestRefusedException">The query cannot be served.</exception>
    /// <exception cref="TimeoutException">No leader answered in time.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The client is stopped.</exception>
    public async Task<GraphAnswer> ReadAsync(GraphQuery query, ReadMode mode, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(query);
        Fallible<ClientResponse> read = await AskAsync(query, mode, new Attempts(_platform.Clock.Elapsed()), cancellationToken);
        return GraphAnswer.Decode(read.GetOrThrow().Body.Span);
    }

    /// <summary>
    /// Returns a committed log index that includes every write that was acknowledged before the call. A copy of the graph that has applied
    /// this entry is current.
    /// </summary>
    /// <exception cref="RequestRefusedException">The query cannot be served, or too many operations of this client are waiting.</exception>
    /// <exception cref="TimeoutException">No leader answered in time.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The client is stopped.</exception>
    public async Task<ulong> ReadIndexAsync(CancellationToken cancellationToken)
    {
        var attempts = new Attempts(_platform.Clock.Elapsed()) { NeedsIndex = true };
        return (await AskAsync(new GetNode(default), ReadMode.Quorum, attempts, cancellationToken)).GetOrThrow().Index;
    }

    /// <summary>Cancels the current operation and closes the connection. Idempotent and thread-safe.</summary>
    public Task StopAsync() => _turns.StopAsync(async () =>
    {
        await _caller.CloseAsync();
        await _smallWrites.CloseAsync();
    });

    private static RequestKind KindOf(WriteAcknowledgement acknowledgement) => acknowledgement switch
    {
        WriteAcknowledgement.ClusterDefault => RequestKind.DefaultCommand,
        WriteAcknowledgement.Asynchronous => RequestKind.AsynchronousCommand,
        WriteAcknowledgement.Quorum => RequestKind.QuorumCommand,
        WriteAcknowledgement.All => RequestKind.AllCommand,
        _ => throw new ArgumentOutOfRangeException(nameof(acknowledgement), acknowledgement, "not an acknowledgement"),
    };

    private Task<Fallible<ClientResponse>> AskAsync(
        GraphQuery query, ReadMode mode, Attempts attempts, CancellationToken cancellationToken) =>
        _turns.TryRunAsync(
            async token =>
            {
                _encoded.ResetWrittenCount();
                query.Encode(_encoded);
                RequestKind kind = mode == ReadMode.Lease ? RequestKind.LeaseQuery : RequestKind.Query;
                return await _caller.TryCallAsync(kind, _encoded.WrittenMemory, attempts, token);
            },
            cancellationToken);

    private Task<Fallible<WriteAnswer>> WriteAsync(GraphCommand command, RequestKind kind, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(command);
        var attempts = new Attempts(_platform.Clock.Elapsed()) { NeedsIndex = true };
        return _turns.TryRunAsync(
            token =>
            {
                _encoded.ResetWrittenCount();
                command.Encode(_encoded);
                ReadOnlyMemory<byte> encoded = _encoded.WrittenMemory;
                _encoded = _encoded.Capacity > ClientConnection.KeptBytesMax ? new() : _encoded;
                return _session.WriteAsync(kind, encoded, attempts, token);
            },
            cancellationToken);
    }

    private async Task<Fallible<CommandAnswer>> SubmitAsync(
        RequestKind kind, ReadOnlyMemory<byte> command, Attempts attempts, CancellationToken cancellationToken)
    {
        ClusterCaller caller = command.Length <= SharedConnections.CommandBytesMax ? _smallWrites : _caller;
        Fallible<ClientResponse> called = await caller.TryCallAsync(kind, command, attempts, cancellationToken);
        if (called.Failure is { } failure)
        {
            return failure;
        }

        ClientResponse answer = called.Value;
        return answer.Status == ResponseStatus.Accepted
            ? new CommandAnswer(null, AcceptedAt: AcceptedPosition.Decode(answer.Body.Span))
            : new CommandAnswer(ClientResult.Decode(answer.Body.Span), answer.Index);
    }
}
