using System.Runtime.ExceptionServices;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.States;

/// <summary>Runs a user's code on a thread that can be abandoned, because nothing can interrupt an endless loop.</summary>
internal static class UserThread
{
    private const int StackBytes = 16 << 20;

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    /// <summary>Returns null if the call is still running a second or two after the cancellation.</summary>
    public static T? Run<T>(Func<T> call, CancellationToken cancellation)
        where T : class
    {
        // While a simulation tracks tasks, every await of the process gets a wrapper, which becomes part of a state that holds the task.
        // This switches tracking on for the whole call, so that a simulation in a parallel test cannot change the result of a step.
        TaskTracker? outer = ActiveTaskHook.Instance?.Enter(tracker: null);
        try
        {
            return RunAndWait(call, cancellation);
        }
        finally
        {
            ActiveTaskHook.Instance?.Leave(outer);
        }
    }

    private static T? RunAndWait<T>(Func<T> call, CancellationToken cancellation)
        where T : class
    {
        T? result = null;
        ExceptionDispatchInfo? failure = null;
        void Call()
        {
            try
            {
                result = call();
            }
#pragma warning disable CA1031 // It is thrown again on the caller's thread.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                failure = ExceptionDispatchInfo.Capture(exception);
            }
        }

#pragma warning disable RS0030 // A search is not simulated.
        var thread = new Thread(Call, StackBytes) { IsBackground = true };
        thread.Start();
        for (bool isLastWait = false; !thread.Join(Grace); isLastWait = cancellation.IsCancellationRequested)
        {
            if (isLastWait)
            {
                return null;
            }
        }
#pragma warning restore RS0030

        failure?.Throw();
        return result;
    }
}
