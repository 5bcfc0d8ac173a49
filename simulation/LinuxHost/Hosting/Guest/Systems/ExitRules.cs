using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Exceptions;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Decides which exits of a system's services are tolerated, because the service has given up after a fault.</summary>
internal sealed class ExitRules(SystemMachines machines, ExitVerdicts verdicts)
{
    // A service may still meet the effects of a fault after the healing, such as a dead connection.
    private const int ExitsAfterHealingMax = 3;

    // The default time that a generic host may take to shut down.
    private static readonly TimeSpan ShutdownTime = TimeSpan.FromSeconds(30);

    /// <summary>Whether the exit is tolerated. It is then listed in the counters of the run.</summary>
    public bool Tolerates(Replica replica, MachineProgram process, HostedExit exit)
    {
        string? repair = verdicts.HasFaults && exit.Code != 0 && !replica.IsCopy ? replica.Server?.PlanRepair() : null;
        if ((repair is null ? ReasonFor(replica, process, exit) : $"repaired with `{repair}`") is not { } reason
            || (repair is null && machines.Phase >= RunPhase.Healing && ++replica.ExitsAfterHealing > ExitsAfterHealingMax))
        {
            return false;
        }

        // The errors that its clients now meet have the same cause.
        ProgramCauses causes = process.Causes;
        causes.EndedBy ??= CauseOf(replica, process, exit) ?? causes.RestartedBy ?? causes.Run.Add(RunCauses.Exit, process.Machine);
        string cause = exit.Failure is { } failure ? $" by {Describe(failure).Summarize()}"
            : string.Create(CultureInfo.InvariantCulture, $" with code {exit.Code}");
        verdicts.Tolerate($"exit of {replica.Service.Name}{cause}, {reason}");
        return true;
    }

    /// <summary>Judges an exit of a preset's server that is not tolerated. Returns false if the rules for all programs apply.</summary>
    public bool JudgeServer(Replica replica, MachineProgram process, HostedExit exit)
    {
        if (replica.Server is not { } server || exit.Code == 0)
        {
            return false;
        }

        // A signal may arrive before the server handles it, and a stop may fail because of a fault.
        if (!replica.Machine.Process!.StopRequest.IsCancellationRequested)
        {
            string context = !verdicts.HasFaults ? ", although there has been no fault"
                : replica.Service.Restart == RestartPolicy.Never && CauseOf(replica, process, exit) is not null
                    ? " after a fault, and has no restart policy" : " after a fault";
            string problem = string.Create(CultureInfo.InvariantCulture, $"ended with exit code {exit.Code}{context}");
            server.Fail(ViolationClass.Safety, problem, exit.Code);
        }

        return true;
    }

    private static EscapedException Describe(Exception failure) => new(HostedChecks.Unhandled, "the program", failure);

    // An abort is a failed assertion, except in the server of a preset: that is how PostgreSQL gives up after some I/O errors.
    private static bool GivesUp(Replica replica, MachineProgram process, HostedExit exit) =>
        exit.Failure is { } failure ? !ProgrammingErrors.AreIn(failure) || (process as HostedProcess)?.Exceptions.Of(failure) is not null
        : (exit.Code != 0 || process.IsServer) && (!exit.IsAbort || replica.Server is not null);

    private FaultMark? CauseOf(Replica replica, MachineProgram process, HostedExit exit)
    {
        if (!GivesUp(replica, process, exit))
        {
            return null;
        }

        // An exit code does not say why the program has ended, so the program must have met the fault shortly before.
        ProgramCauses causes = process.Causes;
        FaultMark? error = causes.ErrorWithin(ShutdownTime);
        return process switch
        {
            HostedProcess hosted when (exit.Failure ?? hosted.Activity.HostFailure?.Exception) is { } failure =>
                verdicts.CauseOf(hosted, failure),
            HostedProcess hosted => hosted.Exceptions.OfLatest(causes.Now - ShutdownTime, exit.Fault ?? error),
            _ => error ?? FaultTrail.OfWait(causes, causes.Now - FaultMark.ReactionTime),
        };
    }

    private string? ReasonFor(Replica replica, MachineProgram process, HostedExit exit)
    {
        HostedService service = replica.Service;
        if (SystemPlan.IsTest(machines.System, service))
        {
            return null;
        }

        // A service that lists its exit codes has declared how it gives up, so no other exit is tolerated.
        if (service.ToleratedExitCodes.Count > 0)
        {
            return exit.Failure is null && service.ToleratedExitCodes.Contains(exit.Code) && machines.Phase >= RunPhase.Workload
                ? "as declared" : null;
        }

        if (replica.IsCopy)
        {
            return exit.Failure is null || !ProgrammingErrors.AreIn(exit.Failure) ? "as a second process" : null;
        }

        bool isStopping = replica.Machine.Process!.StopRequest.IsCancellationRequested;
        bool hasStoppedCleanly = isStopping && exit is { Failure: null, Code: 0 or TerminationSignal.ExitCode };
        if (hasStoppedCleanly || (isStopping && machines.Phase == RunPhase.Stop)
            || !SystemPlan.Restarts(machines.System, service, exit.Code) || !GivesUp(replica, process, exit))
        {
            return null;
        }

        return CauseOf(replica, process, exit) is { } cause ? $"caused by {cause}"
            : machines.Phase == RunPhase.Start && HasStartedEarly(replica) ? "while a dependency starts" : null;
    }

    // A dependency may become healthy between the error of a program and its exit.
    private bool HasStartedEarly(Replica replica) => replica.Service.DependsOn.SelectMany(dependency => machines.Of(dependency.Service))
        .Any(machine => machines.ReplicaOf(machine).FirstHealthyAt is not { } healthyAt || healthyAt > replica.StartedAt);
}
