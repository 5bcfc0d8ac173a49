using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>A call of <c>ThreadPool.RegisterWaitForSingleObject</c>. A thread of the run takes the place of the pool's.</summary>
internal sealed class RegisteredWait : IDisposable
{
    private readonly ManualResetEvent _ended = new(initialState: false);
    private Thread? _thread;
    private bool _hasEnded;
    private int _callbacks;
    private EventWaitHandle? _done;

    private static Registrations All => InterceptedRun.Current.Part<Registrations>();

    public void Dispose() => _ended.Dispose();

    [Replaces("System.Threading.ThreadPool", "RegisterWaitForSingleObject")]
    private static RegisteredWaitHandle Register(WaitHandle handle, WaitOrTimerCallback callback, object? state, uint time, bool isOnce)
    {
        ArgumentNullException.ThrowIfNull(handle);
        ArgumentNullException.ThrowIfNull(callback);
        var registration = (RegisteredWaitHandle)RuntimeHelpers.GetUninitializedObject(typeof(RegisteredWaitHandle));
        RegisteredWait wait = All[registration] = new RegisteredWait();
        wait._thread = new Thread(() => wait.Watch(handle, (int)time, isOnce, hasExpired => callback(state, hasExpired)))
        {
            Name = "of a registered wait",
            IsBackground = true,
        };
        wait._thread.Start();
        return registration;
    }

    [Detour("System.Threading.RegisteredWaitHandle", "Unregister")]
    private static bool Unregister(RegisteredWaitHandle registration, WaitHandle? done, out bool result)
    {
        bool isOfRun = All.TryGetValue(registration, out RegisteredWait? wait);
        if (result = wait is { _hasEnded: false })
        {
            (wait!._hasEnded, wait._done) = (true, done as EventWaitHandle);
            wait._ended.Set();
            wait._thread!.Join(millisecondsTimeout: 1);
            wait.CountCallbacks(0);
        }

        return isOfRun;
    }

    private void Watch(WaitHandle handle, int milliseconds, bool isOnce, Action<bool> callback)
    {
        while (!_hasEnded && !handle.SafeWaitHandle.IsClosed && WaitHandle.WaitAny([_ended, handle], milliseconds) is var index
            && !_hasEnded)
        {
            CountCallbacks(1);
            ThreadPool.QueueUserWorkItem(_ =>
            {
                callback(index == WaitHandle.WaitTimeout);
                CountCallbacks(-1);
            });
            if (isOnce)
            {
                return;
            }
        }
    }

    private void CountCallbacks(int change)
    {
        if ((_callbacks += change) == 0)
        {
            _done?.Set();
        }
    }

    private sealed class Registrations : Dictionary<RegisteredWaitHandle, RegisteredWait>, IDisposable
    {
        public void Dispose() => Values.ToList().ForEach(static wait => wait.Dispose());
    }
}
