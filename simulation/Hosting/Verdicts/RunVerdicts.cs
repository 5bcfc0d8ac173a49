using System.Globalization;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Native;
using SimGraph.Hosting.Processes;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Systems;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Verdicts;

/// <summary>Judges the steps and the exits of the programs in one run, and explains a run that does not end.</summary>
internal sealed class RunVerdicts
{
    private const int ToleratedKindsMax = 100;

    private readonly World _world;
    private readonly HostedPlan _plan;
    private readonly IReadOnlyList<HostedProcess> _processes;
    private readonly NativeMachines _natives;
    private readonly ThreadControl _threads;

    // The machines whose programs are expected to end: the workload and the check.
    private readonly string[] _workload;
    private readonly FaultLog _faults;
    private readonly HangWatch _hangs;
    private readonly RunWatchdog.Run _limits;
    private readonly HashSet<string> _tolerated = new(StringComparer.Ordinal);

    /// <param name="world">The world, before it runs.</param>
    /// <param name="request">The run.</param>
    /// <param name="processes">The live list of the run's processes.</param>
    /// <param name="natives">The native programs of the run.</param>
    /// <param name="threads">Notifies this object of each step.</param>
    /// <param name="parent">Receives the report of a step that does not end.</param>
    public RunVerdicts(
        World world, HostedRequest request, IReadOnlyList<HostedProcess> processes, NativeMachines natives, ThreadControl threads,
        ParentChannel parent)
    {
        (_world, _plan, _processes, _natives, _threads) = (world, request.Plan, processes, natives, threads);
        _workload = [.. _plan.System.Services.Where(service => SystemPlan.IsTest(_plan.System, service)).SelectMany(SystemPlan.MachinesOf)];
        world.Trace.Observer = _faults = new FaultLog(world, CheckProgress);
        _hangs = new HangWatch(world, processes, natives, _workload);
        _limits = RunWatchdog.Watch(
            world, threads, natives.Activity, parent,
            request.IsDebugged || _plan.RunTimeout == Timeout.InfiniteTimeSpan ? TimeSpan.MaxValue : _plan.RunTimeout,
            isShort: _plan.Test is { Tests.Count: 1 });
        threads.Stepped = OnStep;
        natives.Activity.Stepped = CheckProgress;
    }

    /// <summary>Whether there has been a fault that can make an operation fail.</summary>
    public bool HasFaults => _faults.HasFaults;

    /// <summary>
    /// Whether machine faults should pause, because the workload has been waiting without a timeout. A hang is then judged in a healthy
    /// world, and without paying for endless restarts.
    /// </summary>
    public bool IsWorkloadStalled()
    {
        CheckProgress();
        return _hangs.IsStalled;
    }

    /// <param name="process">A process that has exited by itself.</param>
    /// <param name="exit">How it has exited.</param>
    public void OnExit(MachineProgram process, HostedExit exit)
    {
        string name = process.Machine.Name;
        bool wasToldToStop = process.Machine.Process!.StopRequest.IsCancellationRequested;
        int stoppedCode = process is NativeProgram native ? 128 + native.Command.StopSignal : TerminationSignal.ExitCode;
        if (exit.Failure is { } failure && !(wasToldToStop && IsCancellation(failure)) && IsOn(HostedChecks.Unhandled))
        {
            _world.Fail(
                ViolationClass.Unhandled, $"{HostedChecks.Unhandled}.{failure.GetType().Name}",
                $"the program of {name} failed: {StackText.Of(failure)}");
        }
        else if (exit is { Failure: null, Code: not 0 } && !(wasToldToStop && exit.Code == stoppedCode)
            && IsOn(HostedChecks.ExitCode))
        {
            _world.Fail(
                ViolationClass.Safety, HostedChecks.ExitCode,
                string.Create(CultureInfo.InvariantCulture, $"the program of {name} ended with exit code {exit.Code}"));
        }
        else if (!wasToldToStop && !_workload.Contains(name) && IsServiceCheckOn(HostedChecks.ServerExit) && process.IsServer)
        {
            string cause = process is HostedProcess { Activity.BackgroundFailure: { } escaped }
                ? $"\nBefore that, {escaped.Source} threw {StackText.Of(escaped.Exception)}" : string.Empty;
            _world.Fail(
                ViolationClass.Safety, HostedChecks.ServerExit,
                string.Create(CultureInfo.InvariantCulture, $"the server on {name} ended with exit code {exit.Code}")
                    + $" without being told to stop {HowToIgnore(HostedChecks.ServerExit)}{cause}");
        }
    }

    public void CheckLeaks(HostedProcess process, HostedExit exit)
    {
        string name = process.Machine.Name;
        if (IsOn(HostedChecks.Leak) && exit.Leftovers.Where(leak => !_plan.AllowedLeaks.Any(leak.Matches)).ToList() is [_, ..] leaks)
        {
            _world.Fail(
                ViolationClass.Leak, HostedChecks.Leak,
                string.Join('\n', [$"the program of {name} has returned, and leaves:", .. leaks.Select(static one => one.Text)]));
        }
    }

    /// <summary>Counts an exception or an exit that is not a violation.</summary>
    public void Tolerate(string kind)
    {
        bool isListed = _tolerated.Contains(kind) || (_tolerated.Count < ToleratedKindsMax && _tolerated.Add(kind));
        _world.Count(HostedChecks.ToleratedPrefix + (isListed ? kind : "others"));
    }

    /// <summary>Adds what the programs wait for to a violation that says that they did not end.</summary>
    public RunResult Explain(RunResult result)
    {
        if (result.Violation is not ({ Class: ViolationClass.Liveness } or { Name: "leak.stop-too-slow" }))
        {
            return result;
        }

        // After the semicolon, the kernel lists its own tasks, which mean nothing to the author of a hosted program.
        Violation violation = result.Violation;
        IEnumerable<string> waits = _processes.Where(static process => process.IsAlive)
            .Concat<MachineProgram>(_natives.Running).OrderBy(program => !_workload.Contains(program.Machine.Name))
            .SelectMany(program => program is HostedProcess process ? new WaitReport(process, _threads, _faults).Lines()
                : NativeWaitReport.Lines((NativeProgram)program));
        return result with
        {
            Violation = violation with { Message = string.Join('\n', waits.Prepend(violation.Message.Split("; ")[0])) },

            // Where the limit strikes depends on the real machine, so the hash would never repeat.
            Hash = violation.Name == RunLimits.EndlessRun ? 0 : result.Hash,
        };
    }

    private static bool IsCancellation(Exception exception) =>
        exception is OperationCanceledException || (exception is AggregateException several && several.InnerExceptions.All(IsCancellation));

    private static string HowToIgnore(string check) => $"(`--ignore {check}` allows that)";

    private bool IsOn(string check) => !_plan.IgnoredChecks.Contains(check);

    private bool IsServiceCheckOn(string check) => _plan.ChecksServices && IsOn(check);

    private void OnStep(HostedProcess process)
    {
        ProcessActivity activity = process.Activity;
        activity.EndStep();
        if (activity.Rethrown.Count + activity.Escaped.Count > 0)
        {
            JudgeExceptions(process);
        }

        if (_plan.ChecksLeaks)
        {
            activity.Pools.Track(process);
        }

        CheckProgress();
    }

    // Faults call this too, because they can keep a run going in which no program takes a step.
    private void CheckProgress()
    {
        if (_threads.Current is null && IsServiceCheckOn(HostedChecks.Hang))
        {
            _hangs.Sample();
        }

        if (_hangs.IsHung)
        {
            _world.Fail(
                ViolationClass.Liveness, HostedChecks.Hang,
                $"the program of {_hangs.Subject} has made no progress for {HangWatch.HangTime.TotalMinutes:0} virtual minutes, "
                    + $"and has no timer {HowToIgnore(HostedChecks.Hang)}");
        }
        else if (_limits.Overrun is { } overrun)
        {
            _world.Fail(ViolationClass.Liveness, RunLimits.EndlessRun, overrun);
        }
    }

    private void JudgeExceptions(HostedProcess process)
    {
        ProcessActivity activity = process.Activity;
        if (activity.Rethrown.Exists(EscapedException.Fits))
        {
            process.OnError();
        }

        if (_plan.ChecksServices)
        {
            activity.Escaped.AddRange(activity.Rethrown.Select(EscapedException.OfRethrown).OfType<EscapedException>());
            activity.Escaped.ForEach(escaped => Judge(process, escaped));
        }

        activity.Rethrown.Clear();
        activity.Escaped.Clear();
    }

    private void Judge(HostedProcess process, EscapedException escaped)
    {
        string? reason = escaped.IsCausedByClient ? "caused by the client"
            : escaped.FitsFault && _faults.HasFaults ? "after a fault"
            : IsOn(escaped.Check) ? null : "ignored";
        if (reason is null)
        {
            _world.Fail(
                ViolationClass.Unhandled, escaped.Check,
                $"on {process.Machine.Name}, {escaped.Source} threw an exception that no fault explains {HowToIgnore(escaped.Check)}:\n"
                    + StackText.Of(escaped.Exception));
            return;
        }

        if (escaped.Check == HostedChecks.BackgroundException)
        {
            process.Activity.BackgroundFailure = escaped;
        }

        Tolerate($"{escaped.Summarize()} on {process.Machine.Name}, {reason}");
    }
}
