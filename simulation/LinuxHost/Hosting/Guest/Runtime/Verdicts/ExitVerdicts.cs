using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Exceptions;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Judges the exits of the programs in a hosted run, and of the servers in a scenario.</summary>
/// <param name="world">The world of the run.</param>
/// <param name="plan">Has the checks that apply.</param>
/// <param name="causes">What the faults have touched.</param>
internal class ExitVerdicts(World world, HostedPlan plan, RunCauses causes)
{
    private const int ToleratedKindsMax = 100;

    private readonly HashSet<string> _tolerated = new(StringComparer.Ordinal);

    /// <summary>The machines whose programs are expected to end: the workload and the check.</summary>
    protected IReadOnlyList<string> Workload { get; } =
        [.. plan.System.Services.Where(service => SystemPlan.IsTest(plan.System, service)).SelectMany(SystemPlan.MachinesOf)];

    /// <summary>Whether there has been a fault that can make an operation fail.</summary>
    public bool HasFaults => causes.HasFaults;

    /// <param name="process">A process that has exited by itself.</param>
    /// <param name="exit">How it has exited.</param>
    public void OnExit(MachineProgram process, HostedExit exit)
    {
        string name = process.Machine.Name;
        bool wasToldToStop = process.Machine.Process!.StopRequest.IsCancellationRequested;
        int stoppedCode = process is NativeProgram native ? 128 + native.Command.StopSignal : TerminationSignal.ExitCode;
        if (exit.Failure is { } failure && !(wasToldToStop && IsCancellation(failure)) && IsOn(HostedChecks.Unhandled))
        {
            string text = StackText.Of(failure);
            string check = $"{HostedChecks.Unhandled}.{failure.GetType().Name}";
            world.Fail(Violation.OfProgram(ViolationClass.Unhandled, check, name, $"failed: {text}")
                .WithException(failure.GetType().ToString(), text));
        }
        else if (exit is { Failure: null, Code: not 0 } && !(wasToldToStop && exit.Code == stoppedCode)
            && IsOn(HostedChecks.ExitCode))
        {
            string statement = string.Create(CultureInfo.InvariantCulture, $"ended with exit code {exit.Code}");
            world.Fail(Violation.OfProgram(ViolationClass.Safety, HostedChecks.ExitCode, name, statement) with { ExitCode = exit.Code });
        }
        else if (!wasToldToStop && !Workload.Contains(name) && IsServiceCheckOn(HostedChecks.ServerExit) && process.IsServer)
        {
            world.Fail(ServerExit(process, exit.Code));
        }
    }

    /// <summary>Counts an exception or an exit that is not a violation.</summary>
    public void Tolerate(string kind) => Count(HostedChecks.ToleratedPrefix, kind);

    /// <summary>Returns the fault that explains an exception of a process, or null.</summary>
    public FaultMark? CauseOf(HostedProcess process, Exception exception)
    {
        // A second process on the same disk takes locks and changes files, although no call fails because of a fault.
        bool isDiskShared = world.Machines.Any(other => other != process.Machine && other.IsOn && other.Disk == process.Machine.Disk);
        return process.Exceptions.Of(exception) ?? (isDiskShared && !ProgrammingErrors.AreIn(exception)
            && exception.GetBaseException() is IOException
            ? causes.FindLast(fault => fault.Kind == "start-twice" && fault.Machine.Disk == process.Machine.Disk) : null);
    }

    /// <summary>Returns how the user can switch a check off; empty if there is no way.</summary>
    protected virtual string HowToIgnore(string check) => string.Empty;

    protected void Count(string prefix, string kind)
    {
        bool isListed = _tolerated.Contains(kind) || (_tolerated.Count < ToleratedKindsMax && _tolerated.Add(kind));
        world.Count(prefix + (isListed ? kind : "others"));
    }

    protected bool IsOn(string check) => !plan.IgnoredChecks.Contains(check);

    protected bool IsServiceCheckOn(string check) => plan.ChecksServices && IsOn(check);

    private static bool IsCancellation(Exception exception) =>
        exception is OperationCanceledException || (exception is AggregateException several && several.InnerExceptions.All(IsCancellation));

    private Violation ServerExit(MachineProgram server, int code)
    {
        string name = server.Machine.Name;
        string statement = string.Create(
            CultureInfo.InvariantCulture, $"the server on {name} ended with exit code {code} without being told to stop");
        Violation violation = new Violation(ViolationClass.Safety, HostedChecks.ServerExit, statement) { Machine = name, ExitCode = code }
            .With(SectionKind.Hint, HowToIgnore(HostedChecks.ServerExit));
        if (server is not HostedProcess { Activity.HostFailure: { } escaped })
        {
            return violation;
        }

        string text = StackText.Of(escaped.Exception);
        return violation.With(SectionKind.Note, $"Before that, {escaped.Source} threw {text}")
            .WithException(escaped.Exception.GetType().ToString(), text);
    }
}
