// When a program returns, an exception that it has not observed is lost, and the task itself shows that. Two cases are not so clear. A
// process that has crashed or still runs might have awaited the task later. And the tracker never gets the task of an async method that
// throws before its first wait. For these, the garbage collector decides at the end of the run: .NET reports a faulted task that has
// become unreachable without being observed. Few runs have such a suspect, and only those pay for the collection.

using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>The exceptions of a run that are in a task and may never be observed.</summary>
internal sealed class UnobservedExceptions(World world)
{
    private static readonly ConditionalWeakTable<Exception, StrongBox<bool>> Abandoned = Listen();

    private readonly Dictionary<Exception, SimulatedTask> _suspects = new(ReferenceEqualityComparer.Instance);

    public IEnumerable<Exception> Suspects => _suspects.Keys;

    public void Suspect(Exception exception, SimulatedTask owner)
    {
        Abandoned.AddOrUpdate(exception, new StrongBox<bool>());
        _suspects.TryAdd(exception, owner);
    }

    /// <summary>Clears an exception that is thrown again, as by an await of its task.</summary>
    public void Acquit(Exception exception) => _suspects.Remove(exception);

    /// <param name="pending">The exceptions in the tasks of the processes that still run.</param>
    public void Conclude(IReadOnlyList<Exception> pending)
    {
        if (_suspects.Count == 0)
        {
            return;
        }

        GC.Collect();
        GC.WaitForPendingFinalizers();
        foreach ((Exception exception, SimulatedTask owner) in _suspects)
        {
            if (Abandoned.TryGetValue(exception, out StrongBox<bool>? isAbandoned) && isAbandoned.Value)
            {
                world.ReportUnobserved(owner, exception);
            }

            if (world.Violation is null && pending.Contains(exception))
            {
                FailedTasks.JudgeKept(owner.Incarnation, exception);
            }
        }
    }

    private static ConditionalWeakTable<Exception, StrongBox<bool>> Listen()
    {
        var abandoned = new ConditionalWeakTable<Exception, StrongBox<bool>>();
        TaskScheduler.UnobservedTaskException += (_, report) =>
        {
            foreach (Exception exception in report.Exception.InnerExceptions)
            {
                if (abandoned.TryGetValue(exception, out StrongBox<bool>? isAbandoned))
                {
                    isAbandoned.Value = true;
                }
            }
        };
        return abandoned;
    }
}
