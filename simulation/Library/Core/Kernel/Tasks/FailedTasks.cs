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

    /// <summary>Reports a task that a running process still keeps at the end of the run, or lets a pass name it.</summary>
    public static void JudgeKept(Incarnation process, Exception exception)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        MethodBase[] own = [.. CallSites.MethodsOf(exception).Where(CodeOwners.IsOfUser)];
        if (own is not [.., var outermost] || process.StopRequest.IsCancellationRequested || !IsOfUser(process, exception))
        {
            return;
        }

        string name = WaitingMethod.NameOf(outermost);
        if (Array.Exists(own, method => (method == outermost || method.Name == "MoveNext") && UsedMembers.HasLoop(method)))
        {
            process.World.ReportCaught(process, $"the worker {name}, whose failure nothing has noticed,", exception);
        }
        else
        {
            process.World.Findings.CountUnawaited($"{name} ({exception.GetType().Name})");
        }
    }
}
