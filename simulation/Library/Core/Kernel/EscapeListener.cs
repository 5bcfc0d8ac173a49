// The base library raises an event for each real timer and each thread pool work item, on the thread and stack that creates it. A run that
// does either is therefore detected immediately, with the responsible line. There is no cost per step, because a run registers its thread
// only once.

using System.Diagnostics.Tracing;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>Tells a run about the real timers and the work for the thread pool that its code starts.</summary>
internal sealed class EscapeListener : EventListener
{
    private const string SourceName = "System.Diagnostics.Eventing.FrameworkEventSource";
    private const string SupportSwitch = "System.Diagnostics.Tracing.EventSource.IsSupported";
    private const int ThreadPoolEnqueueWork = 30;
    private const int ThreadTransferSend = 150;
    private const EventKeywords PoolAndTransfer = (EventKeywords)0x12;
    private static readonly TimeSpan PoolAnswerMax = TimeSpan.FromSeconds(1);

    // The events are process-wide, and enabling them takes a round trip through the thread pool. So one listener, created by the first run,
    // serves all worlds.
    private static readonly Lazy<EscapeListener?> Instance = new(Create);
    private static readonly ThreadLocal<World?> Running = new();

    private volatile bool _receivesPoolEvents;

    /// <summary>Whether the runtime raises the events.</summary>
    public static bool IsListening => Instance.Value is { _receivesPoolEvents: true };

    /// <summary>Why the runtime raises no events; null if they are not turned off.</summary>
    public static string? Problem => AppContext.TryGetSwitch(SupportSwitch, out bool isSupported) && !isSupported
        ? $"the switch {SupportSwitch} is false, so .NET does not reveal its real timers and its thread pool. "
            + "Set EventSourceSupport to true in the test project"
        : null;

    /// <summary>Registers a run that starts on this thread.</summary>
    /// <param name="world">The world to notify; null if the run may use real timers and the pool.</param>
    /// <returns>The value to pass to <see cref="Leave"/>.</returns>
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
        if (isPool && !_receivesPoolEvents)
        {
            _receivesPoolEvents = true;
        }

        if ((isPool || eventData.EventId == ThreadTransferSend) && Running.Value is { } world)
        {
            // Reading the stack may need file I/O, and thus the thread pool.
            Running.Value = null;
            if (isPool && world.Pool is { } pool)
            {
                Announce(world, pool, unchecked((int)(long)eventData.Payload![0]!));
                Running.Value = world;
            }
            else
            {
                world.ReportOutsideWork(OutsideCall.Find(), isPool);
            }
        }
    }

    private static void Announce(World world, ThreadPoolWork pool, int hash)
    {
        try
        {
            pool.Announce(hash);
        }
#pragma warning disable CA1031 // The event source would swallow the exception.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            world.ReportHarnessFailure(exception);
        }
    }

    private static EscapeListener? Create()
    {
        if (Problem is not null)
        {
            return null;
        }

        var listener = new EscapeListener();

        // A pool worker checks whether its events are enabled only when it starts dispatching.
        var limit = new WorkLimit(PoolAnswerMax);
        while (!listener._receivesPoolEvents && !limit.IsReached())
        {
            long before = ThreadPool.CompletedWorkItemCount;
            ThreadPool.UnsafeQueueUserWorkItem(static _ => { }, null);
            SpinWait.SpinUntil(() => ThreadPool.CompletedWorkItemCount > before, limit.Interval);
        }

        return listener;
    }
}
