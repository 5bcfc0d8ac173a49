// The base library tells its event source of each real timer that is set, and of all work for the thread pool, on the thread and stack
// that does it. So a run that does either is caught in the act, with the line that is to blame. Steps cost nothing: a run says once on
// which thread it is.

using System.Diagnostics.Tracing;

namespace SimGraph.Simulation.Kernel;

/// <summary>Reports real timers and work for the thread pool that the code of a run starts.</summary>
internal sealed class EscapeListener : EventListener
{
    private const string SourceName = "System.Diagnostics.Eventing.FrameworkEventSource";
    private const string SupportSwitch = "System.Diagnostics.Tracing.EventSource.IsSupported";
    private const int ThreadPoolEnqueueWork = 30;
    private const int ThreadTransferSend = 150;
    private const EventKeywords PoolAndTransfer = (EventKeywords)0x12;
    private static readonly TimeSpan PoolAnswerMax = TimeSpan.FromSeconds(1);

    // The events are of the whole process, and to switch them on takes a turn of the thread pool: one listener serves all worlds, from
    // the first run on.
    private static readonly Lazy<EscapeListener?> Instance = new(Create);
    private static readonly ThreadLocal<World?> Running = new();

    private volatile bool _hearsPool;

    /// <summary>A run begins on this thread.</summary>
    /// <param name="world">Is told; null if the run may use timers and the pool.</param>
    /// <returns>What <see cref="Leave"/> is to be given.</returns>
    public static World? Enter(World? world)
    {
        World? outer = Running.Value;
        if (world is not null)
        {
            _ = Instance.Value;
        }

        Running.Value = world;
        return outer;
    }

    /// <summary>The run has ended.</summary>
    public static void Leave(World? outer) => Running.Value = outer;

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == SourceName)
        {
            EnableEvents(eventSource, EventLevel.Verbose, PoolAndTransfer);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        bool isPool = eventData.EventId == ThreadPoolEnqueueWork;
        if (isPool && !_hearsPool)
        {
            _hearsPool = true;
        }

        if ((isPool || eventData.EventId == ThreadTransferSend) && Running.Value is { } world)
        {
            // To read the stack may need files, and so the pool.
            Running.Value = null;
            world.ReportOutsideWork(isPool);
        }
    }

    private static EscapeListener? Create()
    {
        if (AppContext.TryGetSwitch(SupportSwitch, out bool isSupported) && !isSupported)
        {
            return null;
        }

        var listener = new EscapeListener();

        // A worker of the pool looks only when it begins whether its events are wanted.
        long end = Environment.TickCount64 + (long)PoolAnswerMax.TotalMilliseconds;
        while (!listener._hearsPool && Environment.TickCount64 < end)
        {
            long before = ThreadPool.CompletedWorkItemCount;
            ThreadPool.UnsafeQueueUserWorkItem(static _ => { }, null);
            SpinWait.SpinUntil(() => ThreadPool.CompletedWorkItemCount > before, PoolAnswerMax);
        }

        return listener;
    }
}
