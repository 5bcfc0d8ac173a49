using SimGraph.Hosting.Guest.Runtime.Channel;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>Judges the steps and the exits of the programs in one run, and explains a run that does not end.</summary>
internal sealed class RunVerdicts : ExitVerdicts
{
    private readonly World _world;
    private readonly HostedPlan _plan;
    private readonly IReadOnlyList<HostedProcess> _processes;
    private readonly NativeMachines _natives;
    private readonly ThreadControl _threads;
    private readonly RunCauses _causes;
    private readonly FaultLog _faults = new();
    private readonly HangWatch _hangs;
    private readonly RunWatchdog.Run _limits;

    /// <param name="world">The world, before it runs.</param>
    /// <param name="request">The run.</param>
    /// <param name="processes">The live list of the run's processes.</param>
    /// <param name="natives">The native programs of the run.</param>
    /// <param name="threads">Notifies this object of each step.</param>
    /// <param name="parent">Receives the report of a step that does not end.</param>
    /// <param name="causes">What the faults have touched.</param>
    public RunVerdicts(
        World world, HostedRequest request, IReadOnlyList<HostedProcess> processes, NativeMachines natives, ThreadControl threads,
        ParentChannel parent, RunCauses causes)
        : base(world, request.Plan, causes)
    {
        (_world, _plan, _processes, _natives, _threads) = (world, request.Plan, processes, natives, threads);
        (world.Trace.Observer, _causes) = (causes, causes);
        causes.Injected += _faults.Add;
        causes.Counted += CheckProgress;
        _hangs = new HangWatch(world, processes, natives, Workload);
        _limits = RunWatchdog.Watch(
            world, threads, natives.Activity, parent,
            request.IsDebugged || _plan.RunTimeout == Timeout.InfiniteTimeSpan ? TimeSpan.MaxValue : _plan.RunTimeout,
            isShort: _plan.IsShort);
        threads.Stepped = OnStep;
        natives.Activity.Stepped = CheckProgress;
    }

    /// <summary>
    /// Whether machine faults should pause, because the workload has been waiting without a timeout. A hang is then judged in a healthy
    /// world, and without paying for endless restarts.
    /// </summary>
    public bool IsWorkloadStalled()
    {
        CheckProgress();
        return _hangs.IsStalled;
    }

    public void CheckLeaks(HostedProcess process, HostedExit exit)
    {
        string name = process.Machine.Name;
        ILookup<bool, LeakedResource> byError = exit.Leftovers
            .Where(leak => IsOn(HostedChecks.Leak) && !_plan.AllowedLeaks.Any(leak.Matches))
            .ToLookup(leak => leak.IsError || !_plan.NotesIdleLeaks);
        foreach (LeakedResource idle in byError[false])
        {
            Count(HostedChecks.LeftoverPrefix, $"{idle.Type}{(idle.Place is { } place ? $" of {place}" : null)} on {name}");
        }

        if (byError[true].ToList() is [_, ..] leaks)
        {
            string list = string.Join('\n', leaks.Select(static leak => leak.Text));
            Violation violation = Violation.OfProgram(ViolationClass.Leak, HostedChecks.Leak, name, "has returned, and leaves");
            _world.Fail(violation.With(SectionKind.Evidence, list) with { Frames = ExceptionText.FramesIn(list) });
        }
    }

    /// <summary>Adds the faults that have reached the failing program, and what the programs wait for if they did not end.</summary>
    public RunResult Explain(RunResult result)
    {
        if (_world.Machines.FirstOrDefault(machine => machine.Name == result.Violation?.Machine) is { } failed)
        {
            long[] events = [.. _causes.Of(failed).Errors.Where(error => _world.Now - error.At <= FaultMark.Lifetime)
                .Select(static error => error.Event).Order()];
            result = result with { Violation = result.Violation! with { FaultEvents = events } };
        }

        if (result.Violation is not ({ Class: ViolationClass.Liveness } or { Name: "leak.stop-too-slow" }))
        {
            return result;
        }

        // The kernel's own tasks mean nothing to the author of a hosted program.
        Violation violation = result.Violation.Without(SectionKind.Tasks);
        HostedProcess? deadlocked = _processes.FirstOrDefault(static process => process.Races.Deadlocked is not []);
        IEnumerable<ViolationSection> waits = _processes.Where(static process => process.IsAlive)
            .Concat<MachineProgram>(_natives.Running).OrderBy(program => !Workload.Contains(program.Machine.Name))
            .Where(program => deadlocked is null || program == deadlocked)
            .SelectMany(WaitsOf, static (program, wait) => new ViolationSection(SectionKind.Wait, wait, program.Machine.Name));
        IEnumerable<ViolationSection> stops = _processes.Where(static process => process.IsAlive)
            .SelectMany(static process => process.Observer?.DescribePendingStops() ?? [])
            .Select(static stop => new ViolationSection(SectionKind.Evidence, stop));
        return result with
        {
            Violation = violation with { Sections = [.. violation.Sections, .. stops, .. waits] },

            // The step at which a real-time limit ends a run depends on the machine, so the hash of such a run would never repeat.
            Hash = violation.Name == UnfinishedRun.EndlessRun ? 0 : result.Hash,
        };
    }

    protected override string HowToIgnore(string check) => $"`--ignore {check}` allows that";

    private IEnumerable<string> WaitsOf(MachineProgram program) => program is HostedProcess process
        ? new WaitReport(process, _threads, _faults).Waits() : NativeWaitReport.Waits((NativeProgram)program);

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
            string statement = $"has made no progress for {HangWatch.HangTime.TotalMinutes:0} virtual minutes, and has no timer";
            _world.Fail(Violation.OfProgram(ViolationClass.Liveness, HostedChecks.Hang, _hangs.Subject, statement)
                .With(SectionKind.Hint, HowToIgnore(HostedChecks.Hang)));
        }
        else if (_limits.Overrun is { } overrun)
        {
            _world.Fail(new Violation(ViolationClass.Liveness, UnfinishedRun.EndlessRun, overrun)
                .WithSubject("the run").With(SectionKind.Hint, RunLimits.Hint));
        }
    }

    private void JudgeExceptions(HostedProcess process)
    {
        ProcessActivity activity = process.Activity;

        // Tests provoke such exceptions on purpose in the servers that they host themselves.
        if (_plan.ChecksServices && process.MainReplacement is null)
        {
            activity.Escaped.AddRange(activity.Rethrown.Select(static one => EscapedException.OfRethrown(one)).OfType<EscapedException>());
            activity.Escaped.ForEach(escaped => Judge(process, escaped));
        }

        activity.Rethrown.Clear();
        activity.Escaped.Clear();
    }

    private void Judge(HostedProcess process, EscapedException escaped)
    {
        if (escaped.Check == HostedChecks.ServerExit)
        {
            process.Activity.HostFailure = escaped;
            return;
        }

        string? reason = escaped.IsCausedByClient ? "caused by the client"
            : CauseOf(process, escaped.Exception) is { } cause ? $"caused by {cause}"
            : IsOn(escaped.Check) ? null : "ignored";
        if (reason is null)
        {
            string text = StackText.Of(escaped.Exception);
            string statement = $"on {process.Machine.Name}, {escaped.Source} threw an exception that no fault explains";
            _world.Fail(new Violation(ViolationClass.Unhandled, escaped.Check, statement) { Machine = process.Machine.Name }
                .With(SectionKind.Hint, HowToIgnore(escaped.Check)).With(SectionKind.Evidence, text)
                .WithException(escaped.Exception.GetType().ToString(), text));
            return;
        }

        if (escaped.Check == HostedChecks.BackgroundException)
        {
            process.Activity.HostFailure = escaped;
        }

        Tolerate($"{escaped.Summarize()} on {process.Machine.Name}, {reason}");
    }
}
