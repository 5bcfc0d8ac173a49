// The services of a scenario are supervised by the code that supervises those of `simgraph host`: the same volumes, health checks, restart
// policies and rules for exits. Only the phases are missing, because the scenario decides what happens when. Its faults restart a machine
// without asking the supervisor, so each start prepares its own command.
//
// A .NET service is a built program of the library, and is judged by the library's rules.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Hosting.Services;

/// <summary>The servers and other services of one run of the library. The end of the run kills their real processes.</summary>
internal sealed class RunServices : IProgramOutput, IDisposable
{
    private readonly ILibraryRun _run;
    private readonly HostedPlan _plan;
    private readonly NativeMachines _natives;
    private readonly ExitVerdicts _verdicts;
    private readonly ExitRules _exits;
    private readonly Dictionary<string, RunCalendar> _calendars = [];

    /// <param name="run">The run, whose scenario is calling.</param>
    /// <param name="plan">The services that exist from the start, and the settings of all.</param>
    public RunServices(ILibraryRun run, HostedPlan plan)
    {
        (_run, _plan, _natives) = (run, plan, new(plan) { HasManagedPrograms = true });
        Machines = new SystemMachines(plan.System, World, World.Harness.Process!.Clock, restarts: null, Boot);
        _verdicts = new ExitVerdicts(World, plan, run.Kernel.Causes);
        _exits = new ExitRules(Machines, _verdicts);

        var names = new ServiceNames(Machines);
        run.Kernel.MachinesNamed = names.MachinesNamed;
        run.Kernel.Names = (client, name) => names.MachinesNamed(name).Any() ? names.Resolve(client, name)
            : MachineAddresses.Of(World, name) is { } address ? [address] : [];

        // The world resolves the names for .NET programs. There, as for any other machine, a service that is off keeps its name.
        World.Network.Names.Services = (client, name) =>
            [.. (names.Answer(client, name) is [_, ..] running ? running : names.MachinesNamed(name)).Select(static one => one.Name)];
        run.Kernel.IsReadOnly = (machine, place) =>
            Machines.Replicas.Any(replica => replica.Machine == machine && replica.Volumes.IsReadOnly(place));
        run.Kernel.Healed += _natives.CheckWaits;
        World.Watchdog?.Expired += _natives.Activity.KillRunning;
        (World.HasServers, run.Part<Owner>().Services) = (true, this);
    }

    public SystemMachines Machines { get; }

    /// <summary>Also receives what the native programs print, which is always part of the trace.</summary>
    public IProgramOutput? Output { get; init; }

    private World World => _run.World;

    public static RunServices Of(ILibraryRun run) => run.Part<Owner>().Services
        ?? new(run, new HostedPlan { System = new([], string.Empty) { IsOfScenario = true }, ChecksServices = true });

    /// <summary>Adds machines for prepared services, starts those that need no demand, and waits until they are healthy.</summary>
    public async Task<IReadOnlyList<Replica>> AddAsync(PreparedServices prepared)
    {
        Replica[] replicas = [.. OutsideRun.Call(() => Machines.Add(prepared.Services)).Select(Machines.ReplicaOf)];
        World.Builds.AddRange(prepared.Builds);
        Array.ForEach(replicas, replica => _calendars[replica.Service.Name] = prepared.Calendar);
        Machines.Phase = _verdicts.HasFaults ? RunPhase.Workload : RunPhase.Start;
        await Task.WhenAll(replicas.Where(static one => !one.Service.StartsOnDemand).Select(one => StartAsync(one, replicas)));
        Machines.Phase = RunPhase.Workload;
        return replicas;
    }

    public void Write(TimeSpan time, string machine, bool isError, string text) => Output?.Write(time, machine, isError, text);

    public void Dispose()
    {
        using var real = new RealScope();
        _natives.Release();
    }

    // A Compose file often relies on restarts to wait for its servers. A scenario is to begin with a system that works, so they come first.
    private async Task StartAsync(Replica replica, Replica[] all)
    {
        static bool IsEarly(Replica one) => one is { Server: not null, Service: { DependsOn: [], StartsOnDemand: false } };
        bool IsMet(Replica other) =>
            other.HasCompleted || (other.HasBeenHealthy && !SystemPlan.AwaitsCompletion(replica.Service, other.Service));
        Replica[] before = Array.FindAll(all, other =>
            (IsEarly(other) && !IsEarly(replica)) || replica.Service.DependsOn.Any(dependency => dependency.Service == other.Service.Name));
        if (!await Machines.WaitUntilAsync(() => before.All(IsMet), before is [] ? null : HangWatch.HangTime))
        {
            string missing = before.First(other => !IsMet(other)).Machine.Name;
            replica.Machine.Fail(
                ViolationClass.Liveness, SystemSupervisor.Incomplete,
                $"{replica.Machine.Name} has been waiting for {missing} for {HangWatch.HangTime.TotalMinutes:0} virtual minutes");
            return;
        }

        Machines.Start(replica.Machine);
        await (all.Any(other => SystemPlan.AwaitsCompletion(other.Service, replica.Service) && !other.Service.StartsOnDemand)
            ? Task.CompletedTask : Machines.WaitUntilHealthyAsync(replica.Machine, timeout: null, CancellationToken.None));
    }

    private Incarnation Boot(Machine machine, HostedCommand first)
    {
        int number = machine.Boots + 1;
        return machine.Boot((platform, stop) =>
        {
            // The fault StartTwice boots this function on another machine.
            Machine booted = World.RunningProcess!.Machine;
            Replica replica = booted == machine ? Machines.ReplicaOf(machine) : Machines.AddCopy(machine, booted);
            (replica.ShouldRun, replica.HasCompleted) = (!replica.IsCopy, false);
            HostedCommand command = !replica.IsCopy && machine.Boots == number ? first : Machines.PrepareStart(replica, replica.Program);
            command = Complete(command, replica.Service);
            return StartNative(replica, command, platform) is { } native ? RunNativeAsync(replica, native, stop)
                : RunBuiltAsync(replica, command, platform, stop);
        });
    }

    private HostedCommand Complete(HostedCommand command, HostedService service)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        RunCalendar calendar = _calendars.GetValueOrDefault(service.Name, _plan.Calendar);
        return ProgramEnvironment.Complete(command, service, _plan with { Calendar = calendar });
    }

    private NativeProgram? StartNative(Replica replica, HostedCommand command, IPlatform platform)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        if (!replica.Service.IsNative && !ProgramKind.IsNative(command.Program))
        {
            return null;
        }

        // The rules about retries and polling are for the user's .NET code.
        Incarnation process = replica.Machine.Process!;
        (process.IsNative, process.Rules) = (true, null);
        World.Trace.Secrets?.AddSettings(
            replica.Program.Environment.Select(static one => KeyValuePair.Create(one.Key, (string?)one.Value)));
        command = NativeDotnet.CommandOf(command, DotNetCode.Root);
        NativeProgram program = _natives.Add(replica.Machine, platform, _run.Kernel, command, replica.Server?.Watch(this) ?? this);
        replica.OnStart(program);
        return program;
    }

    private async Task RunNativeAsync(Replica replica, NativeProgram program, CancellationToken stop)
    {
        // The next step is the first that is not intercepted.
        await Task.Yield();
        var exit = new HostedExit(await program.RunAsync(stop), Failure: null);

        // As any program under random faults, a server without a restart policy may end after an error of its disk.
        bool isTolerated = _exits.Tolerates(replica, program, exit) || (program.Incarnation.MayFail && replica.IsServer);
        if (!isTolerated && !_exits.JudgeServer(replica, program, exit))
        {
            _verdicts.OnExit(program, exit);
        }

        // The scenario may be waiting for this end.
        using (PatchedRuntime.Use(World.Interceptor))
        {
            Machines.OnExit(replica, exit, isTolerated);
            replica.Machine.ExitHosted(failure: null);
        }

        // The incarnation has ended, so this task must not.
        await new TaskCompletionSource().Task;
    }

    private Task RunBuiltAsync(Replica replica, HostedCommand command, IPlatform platform, CancellationToken stop)
    {
        (Machine machine, Incarnation process, HostedProgram program) = (replica.Machine, replica.Machine.Process!, replica.Program);
        machine.Supervision |= replica.Service.Restart == RestartPolicy.Never ? Supervision.None : Supervision.ByPolicy;
        replica.OnStart(_run.Caller);
        process.Ending += () => _ = new Alarm(World, TimeSpan.Zero, () =>
        {
            if (machine.Boots == process.Number && process.Exit is { Kind: ProcessExitKind.Returned or ProcessExitKind.Failed } exit)
            {
                int code = exit.Code ?? (exit.Failure is null ? 0 : HostedExit.AbortCode);
                Machines.OnExit(replica, new HostedExit(code, exit.Failure), isTolerated: false);
            }
        });
        Dictionary<string, string> variables = new(program.Environment);
        command.Defaults.Select(static one => one.Split('=', 2)).ToList().ForEach(one => variables.TryAdd(one[0], one[1]));
        (string, string) folders = (replica.Service.ImageFolder, replica.Service.WorkingFolder!);
        return _run.ProgramOf(program.Path, program.Arguments, variables, folders, typeof(RunServices).Assembly)(platform, stop);
    }

    private sealed class Owner : IDisposable
    {
        public RunServices? Services { get; set; }

        public void Dispose() => Services?.Dispose();
    }
}
