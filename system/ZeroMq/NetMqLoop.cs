// One thread owns every socket of a platform, because a NetMQ socket may be used by only one thread. Other threads post work to it.

using NetMQ;
using NetMQ.Monitoring;

namespace SimGraph.ZeroMq;

/// <summary>NetMQ's poller on a dedicated thread, with a work queue. Thread-safe.</summary>
internal sealed class NetMqLoop : IDisposable
{
    private readonly object _gate = new();
    private readonly NetMQPoller _poller = [];
    private readonly NetMQQueue<Action> _work = new();
    private bool _closed;

    public NetMqLoop(string name)
    {
        _work.ReceiveReady += (_, _) => DoWork();
        _poller.Add(_work);
        _poller.RunAsync(name, true);
    }

    /// <summary>Queues work for the owner thread. Returns false if the thread has ended.</summary>
    public bool Post(Action work)
    {
        lock (_gate)
        {
            if (_closed)
            {
                return false;
            }

            _work.Enqueue(work);
            return true;
        }
    }

    /// <summary>Runs work on the owner thread and returns its result.</summary>
    /// <exception cref="ObjectDisposedException">The owner thread has ended.</exception>
    public Task<T> InvokeAsync<T>(Func<T> work)
    {
        var done = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        bool posted = Post(() =>
        {
            try
            {
                done.TrySetResult(work());
            }
#pragma warning disable CA1031 // Passed to the caller; the owner thread must keep running.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                done.TrySetException(exception);
            }
        });
        ObjectDisposedException.ThrowIf(!posted, this);
        return done.Task;
    }

    /// <summary>Starts polling a socket. On the owner thread only.</summary>
    public void Add(NetMQSocket socket) => _poller.Add(socket);

    /// <summary>Starts polling a socket's monitor and the timers. On the owner thread only.</summary>
    public void Add(NetMQMonitor monitor, params ReadOnlySpan<NetMQTimer> timers)
    {
        monitor.AttachToPoller(_poller);
        foreach (NetMQTimer timer in timers)
        {
            _poller.Add(timer);
        }
    }

    /// <summary>Removes the timers and disposes the monitor. On the owner thread only, and before the socket is removed.</summary>
    public void Remove(NetMQMonitor monitor, params ReadOnlySpan<NetMQTimer> timers)
    {
        foreach (NetMQTimer timer in timers)
        {
            _poller.Remove(timer);
        }

        monitor.DetachFromPoller();
        monitor.Dispose();
    }

    /// <summary>Removes and disposes a socket. On the owner thread only.</summary>
    public void Remove(NetMQSocket socket)
    {
        _poller.Remove(socket);
        socket.Dispose();
    }

    /// <summary>
    /// Stops the thread and blocks until it has ended. Call it once, from another thread, after every socket has been removed.
    /// </summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _closed = true;
        }

        _poller.Dispose();
        _work.Dispose();
    }

    private void DoWork()
    {
        while (_work.TryDequeue(out Action? work, TimeSpan.Zero))
        {
            work();
        }
    }
}
