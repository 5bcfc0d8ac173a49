using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <content>How the process of a machine begins and ends.</content>
public sealed partial class Machine
{
    /// <summary>How long a preempted thread may stall. It is zero unless the machine is getting random faults.</summary>
    internal TimeSpan LongestStall { get; set; }

    /// <summary>Ends a hosted program, or one that calls for its exit. The kernel closes any handles left open, as after a crash.</summary>
    internal void ExitHosted(Exception? failure) =>
        EndProcess(new ProcessExit(failure is null ? ProcessExitKind.Returned : ProcessExitKind.Failed, failure), TraceKind.Exit);

    /// <summary>Exits the process when its main task has ended.</summary>
    internal void MainEnded(Incarnation process, Exception? failure)
    {
        if (!process.IsAlive)
        {
            return;
        }

        if (process.IsCleanEnd(failure) && World.Options.Repeated?.Machine == Name)
        {
            process.ExitedSource.SetResult(new ProcessExit(ProcessExitKind.Returned));
            return;
        }

        if (process.IsCleanEnd(failure))
        {
            (this == World.Harness ? World.Scheduler.Invariants : null)?.Check(isLast: true);
            GracefulExit.Check(process, () => EndProcess(new ProcessExit(ProcessExitKind.Returned), TraceKind.Exit));
            if (this == World.Harness)
            {
                World.Scheduler.Halt();
            }

            return;
        }

        EndWithFailure(failure!);
    }

    /// <summary>Ends the process after an exception outside its main task, unless its own handler accepts that.</summary>
    internal void Abort(Exception failure)
    {
        if (Process?.Handlers?.Handles(failure) is not true)
        {
            EndWithFailure(failure);
        }
    }

    /// <summary>Ends the process with a failure, which is a violation unless the scenario expects it.</summary>
    internal void EndWithFailure(Exception failure)
    {
        if (!ExpectsFailure(failure) && Process?.IsExcused(failure) is not true && Process?.GivesUp?.Invoke(failure) is not true)
        {
            World.Fail(Violation.OfUnhandled(failure, Name, "failed").WithSubject($"the program of {Name}"));
        }

        (World.Violation is null ? Process?.Handlers : null)?.RaiseUnhandled(failure);
        EndProcess(new ProcessExit(ProcessExitKind.Failed, failure), TraceKind.Abort);
    }

    private Incarnation StartProcess()
    {
        Incarnation process = Process = new Incarnation(this, Boots, _taskInstances);
        if (!World.Options.HostsPrograms && this != World.Harness)
        {
            process.Rules = new StandingRules(this);
        }

        World.Trace.Emit(TraceKind.Boot, this, Boots);
        foreach (MachineDevice device in World.DevicesOf(this))
        {
            device.ProcessStarted(process);
        }

        return process;
    }

    private void EndProcess(ProcessExit exit, TraceKind kind)
    {
        if (Process is not { } process)
        {
            return;
        }

        World.Trace.Emit(kind, this, process.Number, text: exit.Failure?.Message);
        Process = null;
        EndPause();
        _held.Clear();
        bool hasCode = exit is { Kind: ProcessExitKind.Returned } or { Failure: ProcessExitException };
        process.End(exit with { Code = hasCode ? process.Handlers?.ExitCode : null });
        World.Tasks?.Release(process);
        foreach (MachineDevice device in World.DevicesOf(this))
        {
            device.ProcessEnded(process, exit);
        }
    }
}
