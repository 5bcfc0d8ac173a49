using System.Net.Sockets;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>An asynchronous operation of a socket. It is tried again in a step of the task that has started it.</summary>
internal sealed class SocketOperation(SimulatedSocket socket, SocketAsyncEventArgs args, bool writes, SocketOperation.Attempt attempt)
{
    private readonly SimulatedTask _owner = InterceptedRun.Current.EnsureTask();
    private CancellationTokenRegistration _cancellation;
    private SocketFlags _flags;
    private int _count;
    private bool _isPosted;

    public delegate SocketError Attempt(ref int count, ref SocketFlags flags);

    public bool Writes => writes;

    public bool IsAborted { get; private set; }

    public SocketError Try() => attempt(ref _count, ref _flags);

    /// <summary>Ends the operation within the call that has started it.</summary>
    public SocketError Finish(SocketError error)
    {
        FinishOperationSync(args, error, _count, _flags);
        return error;
    }

    public SocketError Pend(CancellationToken token)
    {
        // Like work of the thread pool, the operation belongs to the process.
        _owner.MayBeOutlived = true;
        _cancellation = token.UnsafeRegister(static pending => ((SocketOperation)pending!).Abort(), this);
        return SocketError.IOPending;
    }

    public void Abort()
    {
        IsAborted = true;
        Post();
    }

    /// <summary>Releases the arguments without their callback.</summary>
    public void Abandon() => Complete(args);

    // The callback may change the ExecutionContext, which the real pool resets after each item.
    public void Post()
    {
        if (!_isPosted)
        {
            _isPosted = true;
            _owner.Post(static self =>
                ExecutionContext.Run(ExecutionContext.Capture()!, static one => ((SocketOperation)one!).Continue(), self), this);
        }
    }

    private void Continue()
    {
        SocketError error = IsAborted || socket.Socket.IsClosed ? SocketError.OperationAborted : Try();
        if (error == SocketError.WouldBlock)
        {
            _isPosted = false;
            return;
        }

        _cancellation.Unregister();
        socket.End(this);
        if (error == SocketError.Success)
        {
            FinishOperationAsyncSuccess(args, _count, _flags);
        }
        else
        {
            FinishOperationAsyncFailure(args, error, _count, _flags);
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void Complete(SocketAsyncEventArgs args);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void FinishOperationSync(SocketAsyncEventArgs args, SocketError error, int count, SocketFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void FinishOperationAsyncSuccess(SocketAsyncEventArgs args, int count, SocketFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void FinishOperationAsyncFailure(SocketAsyncEventArgs args, SocketError error, int count, SocketFlags flags);
}
