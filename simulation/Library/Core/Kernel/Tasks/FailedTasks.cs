// A task that has failed, and that its process still keeps, may be awaited later. But if its code repeats something, it is a worker, whose
// work has ceased while the process seems to be well. No fault excuses that, because nothing will restart it.

using System.Reflection;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Judges failed tasks that nothing has observed by the frames of their exceptions.</summary>
internal static class FailedTasks
{
    /// <summary>Whether the user's code could have awaited the task. The outermost frame shows whose it is.</summary>
    public static bool IsOfUser(Incarnation process, Exception exception) => process.Calls?.IsOfUser(exception) is not false
        || (CallSites.MethodsOf(exception).LastOrDefault(static one => one.Module != typeof(Task).Module) is { } last
            && CodeOwners.IsOfUser(last));

    /// <summary>Returns the timeout that has cancelled the task of an async method, unless other code has awaited that task.</summary>
    public static Exception? UnnoticedTimeoutOf(Task task)
    {
        if (TaskInternals.CancellationOf(task) is not { InnerException: TimeoutException } timeout)
        {
            return null;
        }

        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        return task.GetType().GenericTypeArguments is [_, var method] && CallSites.MethodsOf(timeout).Last().DeclaringType == method
            ? timeout : null;
    }

    /// <summary>Judges the tasks that a timeout has cancelled, and the failed ones that the runtime has never announced.</summary>
    /// <param name="process">A process that still runs at the end of the run.</param>
    /// <param name="searchesVariables">Whether to look for the latter, such as the task of <c>Parallel.ForEachAsync</c>.</param>
    public static void JudgeUnsuspected(Incarnation process, bool searchesVariables)
    {
        Task[] known = [.. process.AsyncMethods.Tasks()];
        IEnumerable<Task> held = searchesVariables ? HeldTasks.In(process.AsyncMethods.Waiting().Select(static one => one.Task)) : [];
        IEnumerable<Exception?> failures = held.Where(task => task.IsFaulted && !known.Contains(task))
            .Select(TaskInternals.UnobservedExceptionOf).Concat(known.Select(UnnoticedTimeoutOf));
        Array.ForEach([.. failures.OfType<Exception>()], failure => JudgeKept(process, failure));
    }

    /// <summary>Reports a task that a running process still keeps at the end of the run, or lets a pass name it.</summary>
    public static void JudgeKept(Incarnation process, Exception exception)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        MethodBase[] methods = [.. CallSites.MethodsOf(exception)];
        int last = Array.FindLastIndex(methods, CodeOwners.IsOfUser);
        if (last < 0 || process.StopRequest.IsCancellationRequested || !IsOfUser(process, exception))
        {
            return;
        }

        // The loop may also be that of a caller, such as Parallel.ForEachAsync. A supervisor may have started the worker again.
        string name = WaitingMethod.NameOf(methods[last]);
        IEnumerable<MethodBase> work = methods.Where((method, at) =>
            at >= last ? method.Module != typeof(Task).Module : method.Name == "MoveNext" && CodeOwners.IsOfUser(method));
        if (work.Any(UsedMembers.HasOpenLoop) && !process.AsyncMethods.Waiting().Any(running => running.Method == methods[last]))
        {
            process.World.ReportCaught(process, $"the worker {name}, whose failure nothing has noticed,", exception);
        }
        else
        {
            process.World.Findings.CountUnawaited($"{name} ({exception.GetType().Name})");
        }
    }
}
