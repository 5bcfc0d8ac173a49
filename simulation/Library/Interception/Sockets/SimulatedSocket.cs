// Each operation is one function that tries it without blocking. A blocking call repeats it whenever its thread has been woken, and an
// asynchronous one in a step of the task that has started it.

using System.Net.Sockets;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>What .NET keeps for one handle of a socket: its ownership, its blocking mode, and the calls that wait.</summary>
internal sealed class SimulatedSocket
{
    private readonly List<SocketOperation> _pending = [];
    private int _blocked;

    public SimulatedSocket(SafeSocketHandle handle, SocketDescriptor descriptor, bool owns)
    {
        (Handle, Descriptor, Owns) = (handle, descriptor, owns);
        Socket.Changed += PostAttempts;
    }

    public SafeSocketHandle Handle { get; }

    public SocketDescriptor Descriptor { get; }

    public HostedSocket Socket => Descriptor.Socket;

    /// <summary>Whether closing this handle closes the descriptor.</summary>
    public bool Owns { get; }

    /// <summary>Whether the program has asked for that.</summary>
    public bool IsNonBlocking { get; set; }

    /// <summary>Whether .NET has made the descriptor non-blocking through this handle, and so does the waiting itself.</summary>
    public bool HasUnblocked
    {
        get;
        set => (Socket.IsNonBlocking, field) = (value == field ? Socket.IsNonBlocking : value, value);
    }

    /// <summary>The timeouts that were set through this handle, in milliseconds; 0 for none.</summary>
    public (int Receive, int Send) Timeouts { get; set; }

    public int ReceiveTimeout => TimeoutOf(Timeouts.Receive, Socket.ReceiveTimeout);

    public int SendTimeout => TimeoutOf(Timeouts.Send, Socket.SendTimeout);

    /// <summary>The file of a Unix socket, which .NET deletes with it.</summary>
    public string? BoundFile { get; set; }

    private bool IsClosed { get => field || Socket.IsClosed; set; }

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Returns null for a handle that is real, closed, or of another run.</summary>
    public static SimulatedSocket? Find(SafeSocketHandle handle)
    {
        foreach (SimulatedSocket one in SocketDescriptor.Find(handle.DangerousGetHandle())?.Handles ?? [])
        {
            if (one.Handle == handle)
            {
                return one;
            }
        }

        return null;
    }

    /// <summary>Returns the socket of a handle, or ends the run if it is none of the running process.</summary>
    public static SimulatedSocket Of(SafeSocketHandle handle)
    {
        ObjectDisposedException.ThrowIf(handle.IsClosed, typeof(Socket));
        SimulatedSocket found = Find(handle) ?? throw Run.Refuse("uses a socket that was opened outside the run", "open it in the run");
        return found.Descriptor.Process.Program != Run.Process.Program
            ? throw Run.Refuse("uses a socket of another process", "open it in this one")
            : found.IsClosed ? throw new SocketException((int)SocketError.OperationAborted) : found;
    }

    /// <summary>Blocks if a blocking call must be repeated. Otherwise returns false, and may change the error.</summary>
    public bool Repeats(ref SocketError error, Func<bool> isReady, int milliseconds)
    {
        if (error != SocketError.WouldBlock || IsNonBlocking)
        {
            return false;
        }

        bool isInTime = Wait($"the {Socket}", isReady, TimeSpan.FromMilliseconds(milliseconds));
        error = IsClosed ? SocketError.Interrupted : isInTime ? error : SocketError.TimedOut;
        return error == SocketError.WouldBlock;
    }

    /// <summary>Blocks until a condition holds, or the socket is closed. Returns false if the time is over first.</summary>
    public bool Wait(string subject, Func<bool> isReady, TimeSpan timeout)
    {
        bool IsOver() => IsClosed || isReady();
        _blocked++;
        bool isInTime = Run.Waits.Wait(subject, timeout, IsOver, IsOver, isInterruptible: false);
        _blocked--;
        return isInTime;
    }

    /// <summary>Starts an asynchronous operation. Those of one direction end in their order.</summary>
    public SocketError Start(SocketAsyncEventArgs args, bool writes, SocketOperation.Attempt attempt, CancellationToken token)
    {
        var operation = new SocketOperation(this, args, writes, attempt);
        HasUnblocked = true;
        SocketError error = token.IsCancellationRequested ? SocketError.OperationAborted
            : _pending.Exists(other => other.Writes == writes) ? SocketError.WouldBlock : operation.Try();
        if (error != SocketError.WouldBlock)
        {
            return operation.Finish(error);
        }

        _pending.Add(operation);
        return operation.Pend(token);
    }

    public void End(SocketOperation operation)
    {
        _pending.Remove(operation);
        PostAttempts(SocketEvents.None);
    }

    public void Close(bool resets)
    {
        if (!Descriptor.Process.IsRunning)
        {
            return;
        }

        // As on Linux, a close that cancels a call resets the connection, unless the socket was shut down.
        bool cancels = _blocked > 0 || _pending.Exists(static one => !one.IsAborted);
        IsClosed = true;
        Descriptor.Handles.Remove(this);
        if (Owns && !Socket.IsClosed)
        {
            Descriptor.Close(resets || (cancels && !HandleState.HasShutDownSending(Handle)));
        }
        else
        {
            Descriptor.ForgetIfUnused();
        }

        Socket.Changed -= PostAttempts;
        Array.ForEach([.. _pending], static operation => operation.Abort());
    }

    public void Abandon() => _pending.ForEach(static operation => operation.Abandon());

    // An accepted socket inherits the timeout of its listener only in the kernel. If another handle has made the descriptor non-blocking,
    // .NET takes the kernel's answer for a timeout.
    private int TimeoutOf(int own, int ofKernel) => HasUnblocked ? own > 0 ? own : Timeout.Infinite : Socket.IsNonBlocking ? 0 : ofKernel;

    private void PostAttempts(SocketEvents events)
    {
        if (_pending.Count > 0)
        {
            (Socket.CanReceive() || Socket.Error != 0 ? _pending.Find(static one => !one.Writes) : null)?.Post();
            (Socket.CanSend() ? _pending.Find(static one => one.Writes) : null)?.Post();
        }
    }
}
