// A real thread, which the simulator does not schedule. While it only samples, it calls nothing but the C library and does not allocate, so
// it cannot affect a run.

using System.Reflection;
using System.Runtime;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Channel;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Native;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Enforces the <see cref="RunLimits"/> in the process of a run, and ends that process if its parent has been killed.</summary>
internal static partial class RunWatchdog
{
    private const int ProcessCpuClock = 2;

    // The time that a stuck thread has to report its stack. A thread in native code never does.
    private const uint StackSeconds = 5;

    private static Run? s_run;

    /// <summary>Watches this run until the next one starts.</summary>
    public static Run Watch(
        World world, ThreadControl threads, NativeActivity natives, ParentChannel parent, TimeSpan limit, bool isShort)
    {
        var run = new Run(world, threads, natives, parent, new RunLimits(limit, CpuTime()) { IsShort = isShort, IsStarved = IsStarved });
        if (Interlocked.Exchange(ref s_run, run) is null)
        {
            new Thread(Serve) { IsBackground = true }.UnsafeStart();
        }

        return run;
    }

    private static void Serve()
    {
        // A pollfd for standard input, without events: it reports only that the parent's end is closed.
        long input = 0;
        do
        {
            if (Poll(ref input, 1, (int)RunLimits.SampleInterval.TotalMilliseconds) > 0)
            {
                Exit(1);
            }
        }
        while (Volatile.Read(ref s_run)!.Sample());
    }

    private static bool IsStarved() => new ProcessTree(ProcessId()).CountBusyThreads() > 0;

    private static TimeSpan CpuTime()
    {
        Span<long> time = stackalloc long[2];
        _ = GetTime(ProcessCpuClock, time);
        return new TimeSpan((time[0] * TimeSpan.TicksPerSecond) + (time[1] / TimeSpan.NanosecondsPerTick));
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int GetTime(int clock, Span<long> time);

    [LibraryImport("libc", EntryPoint = "getpid")]
    private static partial int ProcessId();

    [LibraryImport("libc", EntryPoint = "poll")]
    private static partial int Poll(ref long descriptors, nuint count, int milliseconds);

    [LibraryImport("libc", EntryPoint = "usleep")]
    private static partial int Sleep(uint microseconds);

    [LibraryImport("libc", EntryPoint = "alarm")]
    private static partial uint KillAfter(uint seconds);

    [LibraryImport("libc", EntryPoint = "_exit")]
    private static partial void Exit(int code);

    /// <summary>The watch of one run.</summary>
    internal sealed class Run(World world, ThreadControl threads, NativeActivity natives, ParentChannel parent, RunLimits limits)
    {
        private volatile string? _overrun;

        /// <summary>Not null once the run must end after its current step.</summary>
        public string? Overrun => _overrun;

        /// <summary>Returns false if the process is ending.</summary>
        public bool Sample()
        {
            limits.Sample(world.Scheduler.Steps, CpuTime() + natives.SampleCpuTime(), parent.IsWaiting, parent.IsLoading);
            _overrun ??= limits.Overrun;
            if (limits.StuckReason is not { } reason)
            {
                return true;
            }

            Violation stuck = Stuck(reason).With(SectionKind.Hint, RunLimits.Hint) with { Step = world.Scheduler.Steps, At = world.Now };
            ParentChannel.SendStuck(stuck);
            _ = KillAfter(StackSeconds);
            if (threads.RunningThread is { } thread)
            {
                ReportStack(thread, stuck);
            }

            Exit(1);
            return false;
        }

        private Violation Stuck(string reason)
        {
            if (threads.Current is { } process)
            {
                return Violation.OfProgram(ViolationClass.Liveness, UnfinishedRun.Stuck, process.Machine.Name, reason);
            }

            if (natives.Running is not { Process.Program.Machine.Name: var machine } native)
            {
                return new(ViolationClass.Liveness, UnfinishedRun.Stuck, $"the simulator {reason}");
            }

            return new(ViolationClass.Liveness, UnfinishedRun.Stuck, $"{NativeMachines.NameOf(native)} on {machine} {reason}")
            {
                Machine = machine,
            };
        }

        // The runtime has no call that reads the stack of another thread. But it can abort one, which raises an exception on that stack.
        private static void ReportStack(Thread thread, Violation stuck)
        {
            AppDomain.CurrentDomain.FirstChanceException += (_, raised) =>
            {
                if (raised.Exception is ThreadAbortException)
                {
                    string stack = Caller.Unsimulated(StackText.OfCaller);
                    string[] frames = StackText.OwnFrames(stack) is [_, ..] own ? own : [stack];
                    ParentChannel.SendStuck(stuck.With(SectionKind.Note, frames) with { Frames = ExceptionText.FramesIn(stack) });
                    Exit(1);
                }
            };
            const BindingFlags Private = BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance;
            if (typeof(Thread).GetMethod("GetNativeHandle", Private)?.Invoke(thread, null) is { } handle)
            {
                typeof(ControlledExecution).GetMethod("AbortThread", Private)?.Invoke(null, [handle]);
                _ = Sleep(StackSeconds * 1_000_000);
            }
        }
    }
}
