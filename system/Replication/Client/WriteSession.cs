// The session for one client's writes: opened with the first write, and reopened when the cluster has expired it. Each write has its own
// number, and a retry sends the same bytes, so the write is applied once (dissertation, section 6.3). An outcome that cannot be determined
// is reported as unknown, never as failed or done. A write with asynchronous acknowledgement is not retried once it is accepted, so it may
// be lost; it is still applied at most once, under a number that no later write reuses.
//
// The id of a session is a log index, which a cluster assigns again after a rollback of its folders, or when it is created again. So the
// numbers of each session begin at a random place. If two clients then share an id, the one with the lower numbers is told that its request
// is stale, and opens another session. With equal numbers, it would get the other's result for a write that is never applied.
//
// A command that only deletes a node, and is refused as too large, is sent again as an unbounded one. It is not sent in that form at once,
// because older members and read replicas cannot apply it.
//
// Concurrency model: one write at a time, enforced by the owner.

using System.Buffers;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Storage.Graph;

namespace SimGraph.Replication.Client;

/// <summary>Provides exactly-once writes on top of a delegate that submits commands to the cluster.</summary>
internal sealed class WriteSession(IPlatform platform, WriteSession.Submission submit)
{
    private ArrayBufferWriter<byte> _command = new();

    /// <summary>
    /// Submits a command until it is answered, and records in the attempts whether it may have been applied without a response. The bytes
    /// belong to the session and are valid only during the call.
    /// </summary>
    public delegate Task<Fallible<CommandAnswer>> Submission(
        RequestKind kind, ReadOnlyMemory<byte> command, Attempts attempts, CancellationToken cancellationToken);

    /// <summary>The session id; 0 while no session is open.</summary>
    public ulong Id { get; private set; }

    /// <summary>The number of the last write.</summary>
    public ulong LastRequest { get; private set; }

    /// <summary>Writes an encoded graph command, with the acknowledgement that its kind specifies.</summary>
    /// <returns>
    /// The answer, or a failure: <see cref="OutcomeUnknownException"/> if the command was sent, and may or may not be applied. After a
    /// refusal, a timeout or cancellation, it was not applied.
    /// </returns>
    public async Task<Fallible<WriteAnswer>> WriteAsync(
        RequestKind kind, ReadOnlyMemory<byte> graphCommand, Attempts attempts, CancellationToken cancellationToken)
    {
        Fallible<WriteAnswer> answer;
        try
        {
            answer = await WriteInSessionAsync(kind, graphCommand, attempts, cancellationToken);
        }
        catch (Exception exception) when (IsUnanswered(exception))
        {
            answer = exception;
        }
        catch (FormatException exception)
        {
            return new OutcomeUnknownException("the write was answered, and the answer cannot be read", exception);
        }

        return attempts.MayBeApplied && answer.Failure is { } failure && IsUnanswered(failure)
            ? new OutcomeUnknownException($"the write was sent, and no answer came: {attempts.LastFailure}", failure)
            : answer;
    }

    private static bool IsUnanswered(Exception failure) =>
        failure is OperationCanceledException or TimeoutException or RequestRefusedException or ObjectDisposedException;

    // Only the outcome shows whether a change needs a further command.
    private static RequestKind WithOutcome(RequestKind kind) => kind switch
    {
        RequestKind.AsynchronousCommand => RequestKind.QuorumCommand,
        RequestKind.DefaultCommand => RequestKind.Command,
        _ => kind,
    };

    private async Task<Fallible<WriteAnswer>> WriteInSessionAsync(
        RequestKind kind, ReadOnlyMemory<byte> graphCommand, Attempts attempts, CancellationToken cancellationToken)
    {
        OperationKind? sole = GraphCommand.SoleKindOf(graphCommand.Span);
        kind = sole is OperationKind.DeleteNode or OperationKind.DefineIndex or OperationKind.BuildIndex ? WithOutcome(kind) : kind;

        // Simulated nodes have few edges.
        bool isUnbounded = sole == OperationKind.DeleteNode && platform.Probes.Buggify("client.unbounded-delete");
        while (true)
        {
            if (Id == 0 && await OpenAsync(attempts.StartedAt, cancellationToken) is { } notOpened)
            {
                return notOpened;
            }

            Fallible<CommandAnswer> submitted = await SubmitAsync(
                kind, ClientCommand.Write(Id, ++LastRequest, graphCommand) with { IsUnbounded = isUnbounded }, attempts, cancellationToken);
            if (submitted.Failure is { } failure)
            {
                return failure;
            }

            CommandAnswer answer = submitted.Value;
            if (answer.Result is not { } result)
            {
                return WriteAnswer.Accepted(answer.AcceptedAt);
            }

            switch (result.Status)
            {
                case ClientResultStatus.Answered
                    when sole == OperationKind.DeleteNode && result.Outcome?.Error == GraphError.TooLarge && !isUnbounded:
                    // This result holds for all attempts so far.
                    (isUnbounded, attempts.MayBeApplied) = (true, false);
                    break;
                case ClientResultStatus.Malformed when isUnbounded:
                    throw new RequestRefusedException("the leader cannot delete a node with so many edges at once: upgrade it first");
                case ClientResultStatus.Answered when result.Outcome is { } outcome:
                    return WriteAnswer.Applied(outcome.At(answer.Index));
                case ClientResultStatus.SessionExpired or ClientResultStatus.StaleRequest:
                    // This attempt changed nothing, but an earlier, unanswered one may have.
                    Id = 0;
                    if (attempts.MayBeApplied)
                    {
                        throw new OutcomeUnknownException($"the write was sent, then its session ended ({result.Status})");
                    }

                    break;
                default:
                    throw new RequestRefusedException($"the cluster answered a write with {result.Status}");
            }
        }
    }

    // Returns the failure, or null if the session is open.
    private async Task<Exception?> OpenAsync(TimeSpan startedAt, CancellationToken cancellationToken)
    {
        // Use separate attempts: opening a session twice is harmless, so it must not make the write's outcome unknown.
        Fallible<CommandAnswer> answer = await SubmitAsync(
            RequestKind.QuorumCommand, ClientCommand.OpenSession, new Attempts(startedAt), cancellationToken);
        if (answer.Failure is { } failure)
        {
            return failure;
        }

        if (answer.Value.Result is not { Status: ClientResultStatus.SessionOpened } result)
        {
            return new RequestRefusedException($"the cluster answered the opening of a session with {answer.Value.Result?.Status}");
        }

        Id = result.Session;
        LastRequest = (ulong)platform.Random.Get("client.request-numbers").Next() << 32;
        return null;
    }

    private Task<Fallible<CommandAnswer>> SubmitAsync(
        RequestKind kind, ClientCommand command, Attempts attempts, CancellationToken cancellationToken)
    {
        _command.ResetWrittenCount();
        command.Encode(_command);
        ReadOnlyMemory<byte> encoded = _command.WrittenMemory;
        _command = _command.Capacity > ClientConnection.KeptBytesMax ? new() : _command;
        return submit(kind, encoded, attempts, cancellationToken);
    }
}
