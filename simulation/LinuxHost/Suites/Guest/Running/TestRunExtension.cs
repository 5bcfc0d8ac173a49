using SimGraph.Hosting.Guest.Running;
using SimGraph.Hosting.Guest.Runtime.Channel;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native;
using SimGraph.Hosting.Suites.Guest.Applications;
using SimGraph.Hosting.Suites.Guest.Containers;
using SimGraph.Hosting.Suites.Guest.Faults;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Hosting.Suites.Guest.Session.Schedules;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Running;

/// <summary>Turns a hosted run into a run of tests: the workload gets a session, and the system gets a container engine.</summary>
/// <param name="plan">The plan of the run.</param>
/// <param name="runners">The folder of the assemblies that are loaded into the process of the tests.</param>
/// <param name="parent">The channel to the driver.</param>
internal sealed class TestRunExtension(TestPlan plan, string runners, ParentChannel parent) : IRunExtension
{
    private SystemSupervisor? _system;
    private RunVerdicts? _verdicts;
    private ContainerEngine? _engine;
    private TestSession? _tests;

    public bool HasFailed => _tests is { HasFailed: true };

    public IChoiceSource ChoicesOf(IChoiceSource? forwarded) => new TestChoices(plan.Test, forwarded);

    public void Attach(SystemSupervisor system, SharedKernel kernel, RunVerdicts verdicts)
    {
        (_system, _verdicts) = (system, verdicts);
        if (TestPlan.MayStartContainers(plan))
        {
            _engine = new ContainerEngine(system.Machines, parent.Prepare, reason => _tests!.Observer.Outside.OnRefused(reason));
            kernel.Names = (client, name) => _engine.Resolve(client, name) ?? system.Names.Resolve(client, name);
            kernel.PublishedPorts = (client, port) => _engine.FindPublished(client, port) ?? system.Names.FindPublished(client, port);
        }
    }

    public HostedCommand Announce(Machine machine, HostedCommand command) => _engine?.Announce(machine, command) ?? command;

    public IProgramOutput Watch(Machine machine, IProgramOutput output) => _engine?.Watch(machine, output) ?? output;

    public void OnStart(MachineProgram program)
    {
        if (program is not HostedProcess process)
        {
            _engine?.OnStart((NativeProgram)program);
            return;
        }

        if (_system!.Machines.ServiceOf(process.Machine).Name == plan.System.Workload)
        {
            AttachTests(plan.Test, process);
        }

        if (process.Detector is { } detector)
        {
            // Of all trials, only simultaneous copies report data races.
            detector.NeedsGuide = plan.Test is { IsSimultaneous: true } or { Target: not null, IsDescribed: false };

            // Screening interrupts no thread, so it can show no race in memory.
            detector.IsOff = plan.Test is { Confirmation: null, Target: { } target } && target.Shortcuts.HasFlag(Shortcuts.FewerHooks);
        }
    }

    public bool OnExit(MachineProgram program, HostedExit exit)
    {
        if (program != _tests?.Process)
        {
            return false;
        }

        _tests.OnExit(exit);
        return true;
    }

    public IWorkloadResult? Complete(RunResult world, UsedInputs? inputs) =>
        _tests is null ? null : _tests.Complete(world) with { Inputs = inputs?.ToInputs() };

    private void AttachTests(TestRun test, HostedProcess process)
    {
        // The references of .http files to rows need the same observers as trials do.
        test = plan.Http is null ? test : test with { Job = test.Job ?? new ObserveJob() };
        _tests = new TestSession(test, Path.Join(runners, "SimGraph.TestRunner.dll"), process);
        process.MainReplacement = _tests.Execute;
        var schedule = new TestSchedule(process, Caller.Threads, _tests);
        process.Races.Schedule = schedule;
        bool plansFaults = plan.Faults.Count + plan.System.Scripts.Count > 0;
        _tests.HasServers = () => !plansFaults && _system!.Machines.Replicas.Any(static one => one.IsServer && one.Machine.IsOn);
        process.Observer = new TestObserver(_tests, schedule, Caller.Threads, () => plansFaults && _verdicts!.HasFaults);
        _tests.Observer.Outside.EnginePort = _engine is null ? null : TestPlan.EnginePort;
        var servers = new PublishedServers(process, _system!.Machines, parent.Prepare);
        new LocalServers(process, servers, _tests.Observer.Outside).Attach();
        HttpEngine? files = plan.Http is { } suite ? new(_tests, suite, runners) { SettingsFiles = parent.SettingsFiles } : null;
        ObservedProcess? observed = null;
        new SqlServerSubstitution(_tests, () => observed?.Calls.Owner.Value).Attach(runners);
        if (test.Job is { } job)
        {
            observed = new ObservedProcess(_tests, _system!.Calls, server => ServerVariables.Of(_system!.Machines.ReplicaOf(server)));
            observed.Calls.IsTemporary = server => _engine?.IsTemporary(server) == true;
            JobExecution.Attach(observed, job);
            files?.Attach(observed);
        }

        _tests.Contribute(result => result with
        {
            CallsDatabase = process.Assemblies.Sqlite.Name is not null
                || _system!.Machines.Replicas.Any(static one => one.IsServer),
        });
        if (test.Tests.Count > 1)
        {
            _tests.Began += began => parent.SendProgress(began.Name);
        }
    }
}
