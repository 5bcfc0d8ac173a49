// The phases of a distributed system test. During faults, the system must be safe, and make progress whenever it is healthy enough. Then
// everything heals, and the system must work again within a time limit. Finally, every program is stopped and must leave no resources.
//
// A system can be stuck for as long as a fault lasts, and recover when it ends. To find that, give RequireProgress one goal for each
// client. If progress is possible but there is none for HoldAfter, the run holds its faults: machines stay off, links stay cut, and no new
// fault begins. The run also holds its faults once at their end, before it heals them. If progress resumes within the recovery time, the
// run continues; otherwise it fails. To be held, a fault must run in the scope that the method Start receives. Delays, such as a stalled
// disk, end on time even then; DespiteAsync can repeat them.

using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Phases;

/// <summary>A run in four phases: faults, healing, recovery, and an orderly stop of every machine.</summary>
public abstract class PhasedRun : IFaultyMachines
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Deliberately not a round number: at the exact instant of a periodic timer, a queue still holds its tick.</summary>
    private static readonly TimeSpan FirstInspectionDelay = TimeSpan.FromTicks(1_013_717);

    /// <summary>A fault that stops a program waits for it to exit, and the program's disk may be stalled for this long.</summary>
    private static readonly TimeSpan DiskHangMax = TimeSpan.FromMinutes(1);

    private readonly ProgressCheck _progress;

    /// <summary>Describes the faults that continue during <see cref="DespiteAsync"/>.</summary>
    private string? _lasting;

    /// <param name="world">The run's world.</param>
    /// <param name="harness">The scenario's own platform.</param>
    /// <param name="times">How long the phases take.</param>
    protected PhasedRun(World world, IPlatform harness, PhaseTimes times)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(harness);
        ArgumentNullException.ThrowIfNull(times);
        World = world;
        Harness = harness;
        Times = times;
        _progress = new ProgressCheck(world, harness.Clock, times.Recovery, () => WithState(Health.Describe(world, Machines)));
    }

    /// <inheritdoc/>
    public abstract IReadOnlyList<Machine> Machines { get; }

    /// <summary>The run's world.</summary>
    protected World World { get; }

    /// <summary>The platform of the scenario itself, whose clock is exact.</summary>
    protected IPlatform Harness { get; }

    /// <summary>How long the phases take.</summary>
    protected PhaseTimes Times { get; }

    /// <summary>The number of steps after which the faults end early. All checks still follow.</summary>
    internal virtual long? FaultStepsMax => null;

    private TimeSpan FaultsStopLimit => (Times.Stop * 2) + DiskHangMax;

    /// <inheritdoc/>
    public virtual bool MayLoseDisk(Machine machine) => false;

    /// <inheritdoc/>
    public abstract void Boot(Machine machine);

    /// <summary>Runs all phases to completion.</summary>
    public async Task RunAsync()
    {
        Enter("safety");
        var faults = new TaskScope(Harness.Tasks, FaultHold.Scope);
        Start(faults);
        await _progress.WatchAsync(World.Sweep.WaitForEndAsync(Harness.Clock, Times.Faults, FaultStepsMax));
        await faults.StopAsync(FaultsStopLimit);

        Enter("liveness");
        Heal();
        await RecoverAsync();

        Enter("stop");
        foreach (Machine machine in Machines)
        {
            await StopAsync(machine);
        }

        await CheckAsync();
    }

    /// <summary>Creates the player of lasting faults. A scenario whose checkers must know of faults has its own.</summary>
    internal virtual MachineFaultPlayer CreatePlayer() => new(World, Harness.Clock, () => Machines, Times.Stop, Boot);

    /// <summary>Boots the machines and starts the fault tasks, which are cancelled when the phase ends.</summary>
    protected abstract void Start(TaskScope faults);

    /// <summary>Waits until the healed system works again, and checks its results.</summary>
    protected abstract Task RecoverAsync();

    /// <summary>Checks the final state after all machines have stopped.</summary>
    protected virtual Task CheckAsync() => Task.CompletedTask;

    /// <summary>Ends all faults, and boots every machine that is off.</summary>
    protected virtual void Heal()
    {
        World.HealAll();
        BootAll();
    }

    /// <summary>Boots every machine that is off.</summary>
    protected void BootAll()
    {
        foreach (Machine machine in Machines)
        {
            if (!machine.IsOn)
            {
                Boot(machine);
            }
        }
    }

    /// <summary>Stops the program of a machine.</summary>
    protected virtual Task StopAsync(Machine machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        return machine.StopAsync(Times.Stop);
    }

    /// <summary>Describes the system's state for a violation report.</summary>
    protected virtual string Describe() => string.Empty;

    /// <summary>Called while <see cref="UntilAsync"/> waits, to restart programs that have exited on their own.</summary>
    protected virtual void Supervise()
    {
    }

    /// <summary>
    /// Requires progress during the faults. If a goal stalls although progress is possible, the current faults remain and no others begin.
    /// The goal must then make progress within the recovery time. Call it in the constructor or in <see cref="Start"/>.
    /// </summary>
    protected void RequireProgress(ProgressGoal goal) => _progress.Add(goal);

    /// <summary>
    /// Checks progress while faults continue on machines that the system does not need, such as a minority of its voters. Call it in
    /// <see cref="RecoverAsync"/>. Afterwards, the faults are healed and these machines run again.
    /// </summary>
    /// <param name="faults">The faults; null runs the check without any.</param>
    /// <param name="faulty">The machines that have the faults.</param>
    /// <param name="check">Waits for progress, for instance with <see cref="ProgressAsync"/>.</param>
    protected async Task DespiteAsync(LastingFaults? faults, IReadOnlyList<Machine> faulty, Func<Task> check)
    {
        ArgumentNullException.ThrowIfNull(faulty);
        ArgumentNullException.ThrowIfNull(check);
        if (faults is not { Kinds.Count: > 0 } || faulty.Count == 0 || World.OmitsFaults)
        {
            await check();
            return;
        }

        Enter("outage");
        World.CountFault("lasting");
        var scope = new TaskScope(Harness.Tasks, "outage");
        MachineFaultPlayer player = CreatePlayer();
        Machine peer = Machines[Math.Abs(faults.Argument % Machines.Count)];
        foreach (Machine machine in faulty)
        {
            scope.Run(machine.Name, token => faults.RepeatAsync(player, Harness.Clock, machine, peer, token));
        }

        _lasting = faults.Describe(faulty);
        await check();
        _lasting = null;
        await scope.StopAsync(FaultsStopLimit);

        Enter("liveness");
        World.HealAll();
        foreach (Machine machine in faulty.Where(static machine => !machine.IsOn))
        {
            Boot(machine);
        }
    }

    /// <summary>Waits until a condition holds. Exceeding the recovery time is a violation.</summary>
    /// <param name="holds">Evaluates the condition.</param>
    /// <param name="check">Name of the violation.</param>
    /// <param name="problem">Describes the violation.</param>
    protected async Task UntilAsync(Func<bool> holds, string check, Func<string> problem)
    {
        ArgumentNullException.ThrowIfNull(holds);
        ArgumentNullException.ThrowIfNull(problem);
        TimeSpan deadline = World.Now + Times.Recovery;
        while (!holds())
        {
            if (World.Now > deadline)
            {
                string healed = _lasting is null ? "everything healed" : $"healing ({_lasting})";
                World.Fail(
                    ViolationClass.Liveness,
                    check,
                    WithState($"{Times.Recovery.TotalSeconds:0} virtual seconds after {healed}, {problem()}"));
                return;
            }

            Supervise();
            await Harness.Clock.DelayAsync(PollInterval, CancellationToken.None);
        }
    }

    /// <summary>
    /// Waits until every client has received two more responses. The first may belong to a request sent before everything healed.
    /// </summary>
    /// <param name="answers">Returns the response count of each client.</param>
    /// <param name="check">Name of the violation.</param>
    protected Task ProgressAsync(Func<IEnumerable<long>> answers, string check)
    {
        ArgumentNullException.ThrowIfNull(answers);
        long[] before = [.. answers()];
        return UntilAsync(
            () => answers().Zip(before).All(static client => client.First >= client.Second + 2),
            check,
            () => $"a client receives no acknowledgements "
                + $"({string.Join(", ", answers().Zip(before).Select(static client => client.First - client.Second))})");
    }

    /// <summary>
    /// Waits until each collection on each machine has been within its limit once. Call it when the clients have stopped.
    /// </summary>
    /// <param name="retained">Finds the collections.</param>
    /// <param name="timeout">Longer than any idle timeout of the system. After it, the violation is <c>leak.retained</c>.</param>
    protected async Task RequireNothingRetainedAsync(RetainedItems retained, TimeSpan timeout)
    {
        ArgumentNullException.ThrowIfNull(retained);
        TimeSpan start = World.Now;
        foreach (Machine machine in Machines)
        {
            SortedDictionary<string, int> left = Inspect(machine);

            // An inspection costs as much as thousands of steps, so the pauses grow.
            for (TimeSpan pause = FirstInspectionDelay; left.Count > 0; pause *= 2)
            {
                if (World.Now - start > timeout)
                {
                    string fields = string.Join(", ", left.Select(static field => $"{field.Key} ({field.Value})"));
                    World.Fail(ViolationClass.Leak, "leak.retained", $"{machine.Name} is idle, and still holds items in {fields}");
                    return;
                }

                await Harness.Clock.DelayAsync(pause, CancellationToken.None);
                left = new(Inspect(machine).Where(field => left.ContainsKey(field.Key)).ToDictionary(), StringComparer.Ordinal);
            }
        }

        SortedDictionary<string, int> Inspect(Machine machine) => machine.Process is { IsAlive: true } process ? retained.Of(process) : [];
    }

    /// <summary>
    /// Waits until each machine has answered its requests, and has been quiet for one interval. Call it when the clients have stopped. It
    /// finds machines that keep each other busy, which the <see cref="StandingRules"/> of one process take for input.
    /// </summary>
    /// <param name="interval">The time of a few heartbeats.</param>
    /// <param name="activityMax">The <see cref="StandingRules.Activity"/> that an idle process may have in that time.</param>
    internal async Task RequireQuietAsync(TimeSpan interval, int activityMax)
    {
        (TimeSpan start, TimeSpan deadline) = (World.Now, World.Now + Times.Recovery);
        Incarnation[] busy = [.. Machines.Select(static one => one.Process).OfType<Incarnation>().Where(static one => one.Rules != null)];
        while (busy.Length > 0)
        {
            long[] before = [.. busy.Select(static process => process.Rules!.Activity)];
            await Harness.Clock.DelayAsync(interval, CancellationToken.None);
            busy =
            [
                .. busy.Where((process, index) =>
                    process.IsAlive && (process.Rules!.Activity - before[index] > activityMax || process.Rules.OwesAnswer(start))),
            ];
            if (busy is [var first, ..] && World.Now > deadline)
            {
                first.Rules!.RequireAnswered(start, "is idle");
                first.Machine.Fail(
                    ViolationClass.Liveness, "liveness.busy-while-idle",
                    $"{first.Machine.Name} has no requests, but still handles more than {activityMax} messages, timers and calls in "
                        + $"{interval.TotalMilliseconds:0} ms; {first.Rules.DescribeBusiest()}");
                return;
            }
        }
    }

    /// <summary>Starts a phase and records it in the trace.</summary>
    protected void Enter(string phase)
    {
        ArgumentException.ThrowIfNullOrEmpty(phase);
        World.Trace.Emit(TraceKind.Phase, null, phase.Length, 0, phase);
    }

    private string WithState(string problem) => Describe() is { Length: > 0 } state ? $"{problem}; {state}" : problem;
}
