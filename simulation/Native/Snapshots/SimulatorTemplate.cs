using System.Globalization;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native.Snapshots;

/// <summary>A sleeping fork of this process, which makes copies with all threads. The kernel kills both if this process ends.</summary>
internal sealed unsafe class SimulatorTemplate : IDisposable
{
    private const int NotForked = -1;
    private const int LookMilliseconds = 10, GatherMilliseconds = 1000, WatchMilliseconds = 5000;

    // The threads that only watch a blocked copy use less than this between two checks.
    private static readonly TimeSpan IdleCpuMax = TimeSpan.FromMilliseconds(100);

    private readonly int _socket;
    private int _id = NotForked;

    /// <summary>Returns once in this process, and again in each copy.</summary>
    /// <exception cref="TracingException">The process cannot be forked now.</exception>
    public SimulatorTemplate(ForkHandler handler, TimeSpan patience)
    {
        const int Local = 1, StreamThatClosesOnExec = 0x80001;
        int idOffset = OffsetOfThreadId();
        int* sockets = stackalloc int[2];
        RealKernel.Require("socketpair", Local, StreamThatClosesOnExec, 0, (long)sockets);
        _socket = sockets[0];

        // A running thread may hold a recursive mutex, which names its owner by an id that is different in a copy.
        for (long waited = 0; waited < patience.TotalMilliseconds && _id == NotForked; waited += LookMilliseconds)
        {
            int[] threads = ListThreads();
            if (threads.Length <= ForkHandler.ThreadsMax && Array.TrueForAll(threads[..^1], IsAsleep))
            {
                handler.State = new() { IdOffset = idOffset, Socket = sockets[1], OtherSocket = _socket };
                Fork(ref handler.State, threads);
                waited += handler.State.Missing == 0 ? 0 : GatherMilliseconds;
            }

            _ = RealKernel.Call("poll", 0, 0, _id == NotForked ? LookMilliseconds : 0);
        }

        _ = RealKernel.Call("close", sockets[1]);
        if (_id < 0)
        {
            Dispose();
            throw new TracingException("the threads of the simulator cannot be stopped together");
        }
    }

    public bool IsCopy => _id == 0;

    /// <summary>Lets one copy run, and returns its exit code.</summary>
    /// <exception cref="TracingException">The copy has crashed or is blocked. The caller must dispose the template.</exception>
    public int RunCopy()
    {
        const long Readable = 1L << 32;
        int status = 0;
        RealKernel.ShareProcessorWith(_id);
        RealKernel.Require("write", _socket, (long)&status, sizeof(int));
        long awaited = Readable + _socket;
        TimeSpan? used = null;
        for (long ready; (ready = RealKernel.Call("poll", (long)&awaited, 1, WatchMilliseconds)) <= 0;)
        {
            used = ready == 0 ? RequireProgress(used) : used;
        }

        if (RealKernel.Call("read", _socket, (long)&status, sizeof(int)) != sizeof(int) || (status & 0xFF) != 0)
        {
            throw new TracingException("its process was ended by a signal");
        }

        return status >> 8;
    }

    public void Dispose()
    {
        _ = RealKernel.Call("close", _socket);
        RealKernel.EndChild(_id);
    }

    /// <summary>The main thread comes first, and the caller last.</summary>
    private static int[] ListThreads()
    {
        long main = RealKernel.Call("getpid"), caller = RealKernel.Call("gettid");
        IEnumerable<int> ids = RealFiles.Names("/proc/self/task").Select(static name => int.Parse(name, CultureInfo.InvariantCulture));
        return [.. ids.OrderBy(id => id == caller ? int.MaxValue : id == main ? 0 : id)];
    }

    private static bool IsAsleep(int thread)
    {
        string status = RealKernel.ReadText($"/proc/self/task/{thread}/stat");
        return status.AsSpan(status.LastIndexOf(')') + 1).StartsWith(" S");
    }

    // The C library keeps the id of each thread at a fixed distance from its thread pointer.
    private static int OffsetOfThreadId()
    {
        const int GetIdAddress = 40, GetThreadPointer = 0x1003;
        long id = 0, pointer = 0;
        RealKernel.Require("prctl", GetIdAddress, (long)&id);
        RealKernel.Require("arch_prctl", GetThreadPointer, (long)&pointer);
        return id - pointer is > 0 and < SharedPages.PageBytes ? (int)(id - pointer)
            : throw new TracingException("the C library is not glibc");
    }

    private static TimeSpan RequireProgress(TimeSpan? earlier)
    {
        var tree = new ProcessTree((int)RealKernel.Call("getpid"));
        return tree.CpuTime - earlier < IdleCpuMax && tree.CountBusyThreads() == 0
            ? throw new TracingException("its process is blocked") : tree.CpuTime;
    }

    private void Fork(ref ForkHandler.Variables state, int[] threads)
    {
        (state.Frozen, state.Missing, state.Main) = (1, threads.Length, threads[0]);
        (state.Template, state.PauseNanoseconds) = (NotForked, 500_000);
        foreach (int thread in threads)
        {
            _ = RealKernel.Call(RealKernel.KillThread, threads[0], thread, ForkHandler.Signal);
        }

        // A copy would lack a thread that has started in between.
        _id = Volatile.Read(ref state.Template);
        if (_id > 0 && ListThreads().Except(threads).Any())
        {
            RealKernel.EndChild(_id);
            _id = NotForked;
        }
    }
}
