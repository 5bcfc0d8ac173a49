// Events, semaphores and mutexes are the real ones, and are only ever asked with a time limit of zero. The system gives a signal to the
// oldest waiter at once, so that the signalling thread cannot take it back. A detour runs before the signal exists. So the waiters get it
// later, but before anything else happens to any handle.

using System.Runtime.ExceptionServices;
using Microsoft.Win32.SafeHandles;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>The threads of a run that wait for a <see cref="WaitHandle"/>.</summary>
internal sealed class HandleWaiters(InterceptedRun run)
{
    // By the real handle, which several objects may share. Oldest first.
    private readonly Dictionary<nint, List<HandleWait>> _queues = [];
    private readonly List<HandleWait> _ofMutexes = [];
    private List<HandleWait>? _signalled;
    private bool _mayBeAbandoned;

    /// <summary>Returns the index of the handle that the calling thread has taken, or <see cref="WaitHandle.WaitTimeout"/>.</summary>
    public int Wait(WaitHandle[] handles, bool needsAll, int milliseconds)
    {
        // As in .NET, a handle that is disposed stays open until its waits have ended.
        var wait = new HandleWait(run.Baton.EnsureSelf(), handles, needsAll);
        bool isAdded = false;
        Array.ForEach(wait.Handles, handle => handle.DangerousAddRef(ref isAdded));
        foreach (nint key in wait.Keys)
        {
            (_queues.TryGetValue(key, out List<HandleWait>? queue) ? queue : _queues[key] = []).Add(wait);
        }

        _ofMutexes.AddRange(wait.HasMutex ? [wait] : []);
        try
        {
            run.Waits.Wait(wait.HasMutex ? "a mutex" : "a signal", TimeSpan.FromMilliseconds(milliseconds), wait.TryTake);
            wait.Failure?.Throw();
            return wait.Index;
        }
        finally
        {
            Remove(wait);
            Array.ForEach(wait.Handles, static handle => handle.DangerousRelease());
        }
    }

    /// <summary>Is called before a handle is signalled.</summary>
    public void NoteSignal(SafeWaitHandle handle)
    {
        Poll();
        _signalled = _queues.GetValueOrDefault(handle.DangerousGetHandle());
    }

    /// <summary>Is called when a thread has really ended, and so has abandoned its mutexes.</summary>
    public void NoteEndOfThread() => _mayBeAbandoned = _ofMutexes.Count > 0;

    /// <summary>Gives the latest signal to its waiters.</summary>
    public void Poll()
    {
        (List<HandleWait>? signalled, bool mayBeAbandoned, _signalled, _mayBeAbandoned) = (_signalled, _mayBeAbandoned, null, false);
        if (signalled is not null)
        {
            Serve(signalled, isOfOneHandle: true);
        }

        if (mayBeAbandoned)
        {
            Serve(_ofMutexes, isOfOneHandle: false);
        }
    }

    private void Serve(List<HandleWait> queue, bool isOfOneHandle)
    {
        for (int index = 0; index < queue.Count && !run.World.IsUnwinding;)
        {
            // A mutex belongs to the thread that takes it, so its waiter tries for itself.
            HandleWait wait = queue[index];
            bool isWaiting = wait.Thread.Waiter is { Incarnation.IsAlive: true };
            if (isWaiting && (wait.HasMutex ? run.Baton.Ask(wait.Thread, wait.TryTake) : wait.TryTake()))
            {
                Remove(wait);
                run.Waits.Wake(wait.Thread);
            }
            else
            {
                // If a waiter that needs only this handle fails, the signal is used up.
                index = isWaiting && isOfOneHandle && !wait.NeedsAll ? queue.Count : index + 1;
            }
        }
    }

    private void Remove(HandleWait wait)
    {
        if (wait.HasMutex)
        {
            _ofMutexes.Remove(wait);
        }

        foreach (nint key in wait.Keys)
        {
            if (_queues.TryGetValue(key, out List<HandleWait>? queue) && queue.Remove(wait) && queue is [])
            {
                _queues.Remove(key);
            }
        }
    }

    private sealed class HandleWait(RunThread thread, WaitHandle[] handles, bool needsAll)
    {
        public RunThread Thread => thread;

        public bool NeedsAll => needsAll;

        public SafeWaitHandle[] Handles { get; } = Array.ConvertAll(handles, static handle => handle.SafeWaitHandle);

        public IEnumerable<nint> Keys => Handles.Select(static handle => handle.DangerousGetHandle());

        public bool HasMutex { get; } = Array.Exists(handles, static handle => handle is Mutex);

        public int Index { get; private set; } = WaitHandle.WaitTimeout;

        /// <summary>Is thrown on the waiting thread, which may have got the mutex of a thread that has ended.</summary>
        public ExceptionDispatchInfo? Failure { get; private set; }

        private bool IsOver => Index != WaitHandle.WaitTimeout || Failure is not null;

        public bool TryTake()
        {
            using var real = new RealScope();
            try
            {
                Index = IsOver ? Index
                    : !needsAll ? WaitHandle.WaitAny(handles, 0) : WaitHandle.WaitAll(handles, 0) ? 0 : WaitHandle.WaitTimeout;
            }
            catch (AbandonedMutexException abandoned)
            {
                Failure = ExceptionDispatchInfo.Capture(abandoned);
            }

            return IsOver;
        }
    }
}
