// No thread can read the stack of another. But the abort of a thread raises an exception in it, and the first handler of that exception
// sees the stack. An abort can crash the runtime, so a campaign never uses it. Here it only happens in a process that has repeated one
// run, and the thread never unwinds.

using System.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Soak.Nightly.Workers;

/// <summary>Finds the line at which a run loops. Its process must end afterwards.</summary>
internal sealed class LoopSampler
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    /// <summary>How long the run stays in its endless step first, so that it has reached the loop.</summary>
    private static readonly TimeSpan TimeInStep = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan AbortTimeMax = TimeSpan.FromSeconds(10);

    private volatile string? _stack;

    /// <summary>The variables of its process. Optimized code has neither all frames nor exact lines.</summary>
    public static Dictionary<string, string?> Settings => new() { ["DOTNET_JITMinOpts"] = "1" };

    /// <summary>The user's methods with their lines, innermost first. Null if native code has blocked the abort.</summary>
    public string? Stack => _stack;

    /// <summary>Returns false if the run ends by itself.</summary>
    /// <param name="run">Repeats the run.</param>
    /// <param name="step">The step that did not end; null if none is known.</param>
    /// <param name="limit">The time after which any step counts as endless.</param>
    public bool Interrupt(Action run, long? step, TimeSpan limit)
    {
        // It is not disposed, because the aborted thread never leaves its registration.
#pragma warning disable CA2000
        var abort = new CancellationTokenSource();
#pragma warning restore CA2000
#pragma warning disable SYSLIB0046 // See the note at the top.
        var thread = new Thread(() => ControlledExecution.Run(run, abort.Token)) { IsBackground = true };
#pragma warning restore SYSLIB0046
        AppDomain.CurrentDomain.FirstChanceException += (_, thrown) =>
        {
            if (thrown.Exception is ThreadAbortException && _stack is null)
            {
                using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
                _stack = CallSites.Capture();
                Thread.Sleep(Timeout.Infinite);
            }
        };
        thread.Start();
        if (!WaitUntilStuck(thread, step, new WorkLimit(limit)))
        {
            return false;
        }

        // The cancellation waits for the aborted thread.
        new Thread(() => abort.Cancel()) { IsBackground = true }.Start();
        var patience = new WorkLimit(AbortTimeMax);
        while (_stack is null && !patience.IsReached())
        {
            Thread.Sleep(Interval);
        }

        return true;
    }

    private static bool WaitUntilStuck(Thread thread, long? step, WorkLimit ofRun)
    {
        WorkLimit? ofStep = null;
        while (!thread.Join(Interval))
        {
            ofStep = step is not null && StepWatchdog.PositionOf(thread)?.Step == step ? ofStep ?? new WorkLimit(TimeInStep) : null;
            if (ofRun.IsReached() || ofStep?.IsReached() is true || StepWatchdog.FindStuckRun(thread) is not null)
            {
                return true;
            }
        }

        return false;
    }
}
