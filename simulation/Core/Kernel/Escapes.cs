// What is known of work of a run that has left its thread. Reports come from any thread, as the work does. The first report stands; a
// later one may still name the line, when the first was made by the base library before the code of the user went on.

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

    // Set on the run's thread, as a violation of it: a call whose line is not known yet.
    private OutsideCall? _unplaced;

    /// <summary>Code of the run acts on another thread: this one.</summary>
    /// <param name="what">What it does.</param>
    /// <param name="task">Whose code it is, if that is known.</param>
    public void Add(string what, SimulatedTask? task)
    {
        var call = OutsideCall.Find();
        lock (_gate)
        {
            _report ??= $"{what}; work may start in a TaskScope only, and no await may leave its context. "
                + $"Stack:\n{new StackTrace(1, fNeedFileInfo: true)}";
            _place ??= call.Place ?? (task is null ? null : $"task {task.Path} of {task.Incarnation.Machine.Name}");
        }
    }

    /// <summary>The running step has set a real timer, or given work to the thread pool.</summary>
    /// <returns>The violation's message.</returns>
    public string Describe(bool isPool)
    {
        var call = OutsideCall.Find();
        if (call.Place is not null)
        {
            return EscapeAdvice.Describe(call, isPool);
        }

        _unplaced = call;
        return EscapeAdvice.DescribeAwait(call, reached: null);
    }

    /// <summary>What was found, when the run has ended.</summary>
    /// <param name="violation">That of the run.</param>
    /// <param name="isIdle">Whether the run ended because nothing was left to do.</param>
    /// <returns>A message that replaces that of the violation, or makes a first one; null if there is none.</returns>
    public string? Conclude(Violation? violation, bool isIdle)
    {
        if (violation is null && isIdle)
        {
            // What the scenario waits for may have escaped to a thread that has not come to it yet: a right diagnosis is worth the wait.
            SpinWait.SpinUntil(HasReport, Grace);
            SpinWait.SpinUntil(() => HasReport() || (Timer.ActiveCount == 0 && ThreadPool.PendingWorkItemCount == 0), GraceWhileBusy);
        }

        if (violation?.Name == Name && _unplaced is { } call)
        {
            SpinWait.SpinUntil(HasPlace, Grace);
            return EscapeAdvice.DescribeAwait(call, Volatile.Read(ref _place));
        }

        lock (_gate)
        {
            return violation is null ? _report : null;
        }
    }

    private bool HasReport() => Volatile.Read(ref _report) is not null;

    private bool HasPlace() => Volatile.Read(ref _place) is not null;
}
