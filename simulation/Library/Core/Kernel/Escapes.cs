// Collects evidence that a run's work has left its thread. Reports can come from any thread. The first report wins, but a later one may
// still supply the source line, if the first came from the base library before the user's code resumed.

using System.Diagnostics;

namespace SimGraph.Simulation.Kernel;

/// <summary>The escapes of one run. Thread-safe.</summary>
internal sealed class Escapes
{
    /// <summary>Name of the violation.</summary>
    public const string Name = "nondeterminism.escape";

    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan GraceWhileBusy = TimeSpan.FromSeconds(5);

    private readonly object _gate = new();
    private string? _report;
    private string? _place;

    // A call whose source line is not known yet. Set on the run's thread, together with the violation.
    private OutsideCall? _unplaced;

    /// <summary>Reports that the run's code is executing on the current thread, which is not the run's thread.</summary>
    /// <param name="what">A description of the action.</param>
    /// <param name="task">The task that the code belongs to, if known.</param>
    public void Add(string what, SimulatedTask? task)
    {
        var call = OutsideCall.Find();
        lock (_gate)
        {
            _report ??= $"{what}{(call.Place is null ? string.Empty : $": {call.Place}")} ({EscapeAdvice.InsteadOfThreads}). "
                + $"Stack:\n{new StackTrace(1, fNeedFileInfo: true)}";
            _place ??= call.Place ?? (task is null ? null : $"task {task.Path} of {task.Incarnation.Machine.Name}");
        }
    }

    /// <summary>Describes a real timer or thread pool work item that the current step has started.</summary>
    /// <returns>The violation's message.</returns>
    public string Describe(OutsideCall call, bool isPool)
    {
        _unplaced = call.Place is null && isPool ? call : null;
        return EscapeAdvice.Describe(call, isPool, call.Place);
    }

    /// <summary>Determines the escape message after the run has ended.</summary>
    /// <param name="violation">The run's violation, if any.</param>
    /// <param name="isIdle">Whether the run ended because nothing was left to do.</param>
    /// <returns>The message of an escape violation, which replaces any existing violation; null if there is none.</returns>
    public string? Conclude(Violation? violation, bool isIdle)
    {
        if (violation is null && isIdle)
        {
            // The awaited work may have escaped to a thread that has not run it yet. A correct diagnosis is worth the wait.
            SpinWait.SpinUntil(HasReport, Grace);
            SpinWait.SpinUntil(() => HasReport() || (Timer.ActiveCount == 0 && ThreadPool.PendingWorkItemCount == 0), GraceWhileBusy);
        }

        if (violation?.Name == Name && _unplaced is { } call)
        {
            SpinWait.SpinUntil(HasPlace, Grace);
            return EscapeAdvice.Describe(call, isPool: true, Volatile.Read(ref _place));
        }

        lock (_gate)
        {
            return violation is null ? _report : null;
        }
    }

    private bool HasReport() => Volatile.Read(ref _report) is not null;

    private bool HasPlace() => Volatile.Read(ref _place) is not null;
}
