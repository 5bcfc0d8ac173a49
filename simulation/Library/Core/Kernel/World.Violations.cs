using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

public sealed partial class World
{
    /// <summary>Returns lines such as <c>n1 n2: follower</c> for the message of a violation. It must change nothing.</summary>
    internal Func<IEnumerable<string>>? DescribeState { get; set; }

    /// <summary>Judges a continuation of a task that has ended. Returns false if another task has taken its method over.</summary>
    internal bool ReportsOrphan(SimulatedTask task, object? continuation)
    {
        Task? resumed = TaskInternals.TaskResumedBy(continuation);
        if (resumed is not null && !task.Incarnation.Machine.IsStrict && task.Incarnation.AsyncMethods.IsKept(resumed))
        {
            task.MayBeOutlived = true;
            return false;
        }

        WaitingMethod? method = resumed is null ? null : WaitingMethod.Of(resumed, task);
        Fail(
            task, ViolationClass.Leak, "leak.orphan",
            $"a continuation of {NameOf(task)} is queued after the task has ended: an async call that it did not await outlived it"
                + $"{(method is null ? string.Empty : $": {method}")}. Await the call, or start it with TaskScope.Run");
        return true;
    }

    /// <summary>Reports the exception of a task that nothing has awaited, unless the scenario expects it.</summary>
    internal void ReportUnobserved(SimulatedTask owner, Exception exception)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        (Incarnation process, Machine machine) = (owner.Incarnation, owner.Incarnation.Machine);

        // The user cannot await the task of a package, such as a cache's fetch that all its callers have left.
        bool isExcused = process.IsOfDiskError(exception)
            || (!FailedTasks.IsOfUser(process, exception) && (process.IsExplained(exception) || process.StopPolicy.HasEnded(exception)));
        if (!isExcused && !machine.ExpectsTaskFailure(exception))
        {
            FailUnlessAccepted(
                Violation.OfUnhandled(exception, machine.Name, $"a task that nothing awaits, started by {NameOf(owner)}, failed"));
        }
    }

    /// <summary>Reports an exception that something has caught and that nothing excuses, unless the scenario expects it.</summary>
    internal void ReportCaught(Incarnation process, string source, Exception exception)
    {
        Machine machine = process.Machine;
        if (!machine.ExpectsTaskFailure(exception) && (machine == Harness || !machine.ExpectsFailure(exception)))
        {
            FailUnlessAccepted(Violation.OfUnhandled(exception, machine.Name, $"{source} on {machine.Name} failed"));
        }
    }

    internal void ReportMissingStopToken(SimulatedTask task, string call) => Fail(
        task, ViolationClass.Liveness, "liveness.stop-unheard",
        $"{NameOf(task)} begins to {call} with a token that "
            + $"{(task.Stopping.IsCancellationRequested ? "ignores its stop request" : "can never be cancelled")}");

    internal void ReportChangeNotAwaited(Machine machine, string changed, string what) => Fail(
        new(ViolationClass.Safety, "disk.change-not-awaited", $"a change of {changed} on {machine.Name} is in progress when {what}")
        {
            Machine = machine.Name,
        });

    internal void ReportNotAwaited(SimulatedTask task, string call) =>
        Fail(task, ViolationClass.Leak, "leak.not-awaited", $"{NameOf(task)} {call} and does not await the call");

    internal void ReportUnowned(string what) =>
        Fail(ViolationClass.Leak, "leak.unowned", $"{what} has no task that owns it");

    internal void ReportStepFailure(SimulatedTask task, Exception exception)
    {
        Machine machine = task.Incarnation.Machine;
        if (machine == Harness)
        {
            ReportScenarioFailure(exception);
            return;
        }

        if (task.Incarnation is { IsAlive: true, Handlers: { } handlers } && handlers.Handles(exception))
        {
            return;
        }

        if (task.Incarnation.IsAlive && task.Incarnation.IsExcused(exception))
        {
            machine.EndWithFailure(exception);
            return;
        }

        // A callback has thrown, not the task itself, so the task is not part of the signature.
        Fail(Violation.OfUnhandled(exception, machine.Name, $"{task.Path} on {machine.Name} threw"));
    }

    internal void ReportHarnessFailure(Exception exception) => Fail(
        new Violation(ViolationClass.Harness, $"harness.{exception.GetType().Name}", $"an event failed: {exception}")
            .WithException(exception));

    internal void ReportTaskFailure(Incarnation process, ScopedTask task, Exception exception)
    {
        Machine machine = process.Machine;
        if (machine == Harness)
        {
            ReportScenarioFailure(exception);
        }
        else if (!machine.ExpectsTaskFailure(exception) && !process.IsExcused(exception))
        {
            FailUnlessAccepted(
                Violation.OfUnhandled(exception, machine.Name, $"task {task} on {machine.Name} failed") with { Task = task.Path });
        }
        else if (Trace.IsRecording)
        {
            Trace.Note(machine, "task failed", $"{task}: {exception.Message}");
        }
    }

    private static string NameOf(SimulatedTask task) => $"task {task.Path} on {task.Incarnation.Machine.Name}";

    // The text of an exception has the platform's line ends, and reports split messages at line feeds.
    private static ViolationSection WithLineFeeds(ViolationSection section) =>
        OperatingSystem.IsWindows() ? section with { Text = section.Text.Replace("\r\n", "\n", StringComparison.Ordinal) } : section;

    /// <summary>Adds where tasks wait, and for a hang the state of the named machines. If the violation names none, all count.</summary>
    private Violation WithWaits(Violation violation)
    {
        string[] state = violation.Class == ViolationClass.Liveness ? [.. DescribeState?.Invoke() ?? []] : [];
        string[] own = Array.FindAll(state, line => line.Split(':')[0].Split(' ').Any(violation.IsOf));
        Machine[] named = [.. _machines.Where(machine => violation.IsOf(machine.Name))];
        bool showsWaits = Trace.IsRecording && !Options.HostsPrograms && TrackingGap.Reason is null;

        // A hang may be caused by any machine, but a leak only by the one that the message names.
        IEnumerable<Incarnation> processes = (violation.Class == ViolationClass.Leak && named is not [] ? named : [.. _machines])
            .Select(static machine => machine.Process).OfType<Incarnation>();
        return violation.With(SectionKind.State, own is [] ? state : own) with
        {
            Waits = showsWaits ? [.. WaitChains.Of(processes, machine => named is [] || named.Contains(machine))] : [],
        };
    }

    internal void Fail(SimulatedTask task, ViolationClass violationClass, string name, string message) =>
        Fail(new Violation(violationClass, name, message) { Machine = task.Incarnation.Machine.Name, Task = task.Path });

    private void ReportNoEnd(string name, string? subject, string statement)
    {
        // Any machine may be the one that hangs. Where a busy run happens to be at its limit says nothing.
        string[] places = Tasks is null || subject is not null ? [] :
        [
            .. _machines.Select(static machine => machine.Process).OfType<Incarnation>()
                .Select(static process => Leaks.HangPlace.Of(process, static _ => true)?.Method).OfType<string>().Distinct(),
        ];
        CodeFrame? place = places is [] ? null : new(string.Join(", ", places), Source: null);
        Violation violation = new Violation(ViolationClass.Liveness, name, statement) { Thrower = place }
            .With(SectionKind.Tasks, DescribeAlive());
        Fail(subject is null ? violation : violation.WithSubject(subject));
    }
}
