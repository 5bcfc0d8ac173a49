using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel;

public sealed partial class World
{
    /// <summary>
    /// Checks a condition after every step, from the current one to the end of the scenario. If it is false or throws, the run fails at
    /// that step. An update is not judged while its thread is blocked or preempted with a lock.
    /// </summary>
    /// <param name="name">Plain words that are the same in every run, such as "at most one leader".</param>
    /// <param name="holds">Only reads memory. It may take locks; if one is not free, the check is left to a later step.</param>
    public void AddInvariant(string name, Func<bool> holds)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(holds);
        (Scheduler.Invariants ??= new(this)).Add(name, holds);
    }

    /// <summary>Runs assertions after every step, as <see cref="AddInvariant(string, Func{bool})"/> checks a condition.</summary>
    /// <param name="name">Plain words that are the same in every run, such as "no order is placed twice".</param>
    /// <param name="check">Only reads memory, and throws if the invariant does not hold.</param>
    /// <exception cref="ArgumentException">The function is async.</exception>
    public void AddInvariant(string name, Action check)
    {
        ArgumentNullException.ThrowIfNull(check);
        if (check.Method.IsDefined(typeof(AsyncStateMachineAttribute), inherit: false))
        {
            throw new ArgumentException("an invariant is checked between two steps, so it cannot be async", nameof(check));
        }

        AddInvariant(name, () =>
        {
            check();
            return true;
        });
    }

    /// <summary>Keeps a function that returns a task from being taken for one that asserts.</summary>
    /// <param name="name">The name of the invariant.</param>
    /// <param name="check">The function.</param>
    [Obsolete("An invariant is checked between two steps, so it cannot be async.", error: true)]
    public void AddInvariant(string name, Func<Task> check) => throw new ArgumentException($"{name} cannot be async", nameof(check));
}
