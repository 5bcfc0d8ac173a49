using SimGraph.Runtime.Messaging;

namespace SimGraph.ZeroMq;

/// <summary>
/// A message queued for the owner thread, which claims it before sending. If it is cancelled before the claim, it is not sent; if it is
/// cancelled afterwards, it reports the outcome of the send.
/// </summary>
internal sealed class PendingSend(Message message, bool mayWait)
{
    private readonly object _gate = new();
    private readonly TaskCompletionSource<SendOutcome> _outcome = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationToken _cancelledBy;
    private bool _isClaimed;

    public Message Message { get; } = message;

    public bool MayWait { get; } = mayWait;

    public Task<SendOutcome> Outcome => _outcome.Task;

    /// <summary>Claims the message for sending. Returns false if it was cancelled.</summary>
    public bool Claim()
    {
        lock (_gate)
        {
            _isClaimed = !_outcome.Task.IsCompleted;
            return _isClaimed;
        }
    }

    /// <summary>Releases the claim because the message cannot be sent yet. Returns false if it was cancelled in the meantime.</summary>
    public bool Release()
    {
        lock (_gate)
        {
            _isClaimed = false;
            return !_cancelledBy.IsCancellationRequested || !_outcome.TrySetCanceled(_cancelledBy);
        }
    }

    public void Complete(SendOutcome outcome) => _outcome.TrySetResult(outcome);

    public void Fail(Exception exception) => _outcome.TrySetException(exception);

    public void Cancel(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            _cancelledBy = cancellationToken;
            if (!_isClaimed)
            {
                _outcome.TrySetCanceled(cancellationToken);
            }
        }
    }
}
