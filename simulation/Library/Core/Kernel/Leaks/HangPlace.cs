using System.Reflection;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Gives a hang the name of a method, so that accepting it accepts no other hang.</summary>
internal static class HangPlace
{
    /// <summary>Returns the innermost method for which some tasks wait, if possible one of the user; null if there is none.</summary>
    /// <param name="process">The process that hangs.</param>
    /// <param name="hangs">Selects those tasks.</param>
    public static CodeFrame? Of(Incarnation process, Func<SimulatedTask, bool> hangs)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        HashSet<Task> hanging = [.. process.AsyncMethods.Entries.Where(one => hangs(one.Owner)).Select(static one => one.Task)];
        IReadOnlyList<WaitingMethod> waiting = process.AsyncMethods.Waiting();
        IEnumerable<MethodBase> WithCallees(WaitingMethod caller) => References
            .From([caller.Task], static one => one is Task task ? [TaskInternals.AwaitedIn(task)] : []).Reverse()
            .SelectMany(task => waiting.Where(method => method.Task == task)).Select(static method => method.Method);

        IEnumerable<MethodBase> awaited = waiting
            .Where(method => Resumptions.Of(method.Task).Any(hanging.Contains)).SelectMany(WithCallees);
        IEnumerable<MethodBase> blocked = process.Ledger.Snapshot()
            .SelectMany(static one => one.FindThread?.Invoke().Code.TakeLast(1) ?? []);
        return awaited.Concat(blocked).Where(static code => code.Module != typeof(Runtime.IPlatform).Module)
            .OrderByDescending(CodeOwners.IsOfUser).Select(static code => new CodeFrame(WaitingMethod.NameOf(code), null)).FirstOrDefault();
    }
}
