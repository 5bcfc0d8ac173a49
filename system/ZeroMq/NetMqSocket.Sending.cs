using NetMQ;
using SimGraph.Runtime.Messaging;

namespace SimGraph.ZeroMq;

/// <content>Sending, and the queue of sends that wait for room.</content>
internal sealed partial class NetMqSocket
{
    public async ValueTask<SendOutcome> SendAsync(Message message, CancellationToken cancellationToken) =>
        await SendAsync(message, mayWait: Kind is MessageSocketKind.Dealer or MessageSocketKind.Push, cancellationToken);

    public async ValueTask<SendOutcome> TrySendAsync(Message message, CancellationToken cancellationToken) =>
        await SendAsync(message, mayWait: false, cancellationToken);

    private async Task<SendOutcome> SendAsync(Message message, bool mayWait, CancellationToken cancellationToken)
    {
        MessagePatterns.RequireSending(Kind, message);
        cancellationToken.ThrowIfCancellationRequested();
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_closing is not null, this);
        }

        var sending = new PendingSend(message, mayWait);
        ObjectDisposedException.ThrowIf(!_loop.Post(() => Begin(sending)), this);
        await using CancellationTokenRegistration registration = cancellationToken.UnsafeRegister(
            static (state, token) => ((PendingSend)state!).Cancel(token), sending);
        return await sending.Outcome;
    }

    private void Begin(PendingSend sending)
    {
        if (_isGone)
        {
            sending.Fail(new ObjectDisposedException(nameof(NetMqSocket)));
        }
        else if (_waiting.Count > 0 && sending.MayWait)
        {
            _waiting.Enqueue(sending);
        }
        else if (!TrySend(sending))
        {
            _waiting.Enqueue(sending);
            _isWaitingToSend = true;
            _socket.SendReady += OnSendReady;
        }
    }

    private void OnSendReady(object? sender, NetMQSocketEventArgs e)
    {
        while (_waiting.TryPeek(out PendingSend? sending) && TrySend(sending))
        {
            _waiting.Dequeue();
        }

        StopWaitingIfDone();
    }

    private void StopWaitingIfDone()
    {
        if (_isWaitingToSend && _waiting.Count == 0)
        {
            _isWaitingToSend = false;
            _socket.SendReady -= OnSendReady;
        }
    }

    /// <summary>Returns false if the send must wait for room.</summary>
    private bool TrySend(PendingSend sending)
    {
        if (!sending.Claim())
        {
            return true;
        }

        try
        {
            var message = new NetMQMessage(sending.Message.Count);
            for (int i = 0; i < sending.Message.Count; i++)
            {
                message.Append(sending.Message[i].ToArray());
            }

            _backlog?.Check();
            if (_socket.TrySendMultipartMessage(message))
            {
                _backlog?.Queued(sending.Message.Length);
                sending.Complete(SendOutcome.Queued);
                return true;
            }
        }
        catch (HostUnreachableException)
        {
            sending.Complete(SendOutcome.Unreachable);
            return true;
        }

        if (!sending.MayWait)
        {
            sending.Complete(SendOutcome.Full);
            return true;
        }

        // If the send was cancelled concurrently, it leaves the queue.
        return !sending.Release();
    }
}
