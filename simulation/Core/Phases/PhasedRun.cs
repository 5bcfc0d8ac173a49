// The phases that a test of a distributed system needs. While there are faults, only safety can be checked: a system may make no progress
// then. So everything heals, and now the system must work again within a stated time. Last, every program is stopped and must leave
// nothing.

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

    /// <summary>No round number: at the instant of a periodic timer, a queue holds its tick.</summary>
    private static readonly TimeSpan FirstLookPause = TimeSpan.FromTicks(1_013_717);

    /// <summary>A fault that stops a program waits for it, and its disk may hang meanwhile.</summary>
    private static readonly TimeSpan DiskHangMax = TimeSpan.FromMinutes(1);

    /// <param name="world">The run's.</param>
    /// <param name="harness">The platform that the scenario got with the world.</param>
    /// <param name="times">How long the phases take.</param>
    protected PhasedRun(World world, IPlatform harness, PhaseTimes times)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(harness);
        ArgumentNullException.ThrowIfNull(times);
        World = world;
        Harness = harness;
        Times = times;
    }

    /// <inheritdoc/>
    public abstract IReadOnlyList<Machine> Machines { get; }

    /// <summary>The run's.</summary>
    protected World World { get; }

    /// <summary>The platform of the scenario itself, whose clock is exact.</summary>
    protected IPlatform Harness { get; }

    /// <summary>How long the phases take.</summary>
    protected PhaseTimes Times { get; }

    /// <inheritdoc/>
    public virtual bool MayLoseDisk(Machine machine) => false;

    /// <inheritdoc/>
    public abstract void Boot(Machine machine);

    /// <summary>All phases, to the end.</summary>
    public async Task RunAsync()
    {
        Enter("safety");
        var faults = new TaskScope(Harness.Tasks, "faults");
        Start(faults);
        await Harness.Clock.DelayAsync(Times.Faults, CancellationToken.None);
        await faults.StopAsync((Times.Stop * 2) + DiskHangMax);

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

    /// <summary>Boots the machines, and starts what fails: it is cancelled when the phase ends.</summary>
    protected abstract void Start(TaskScope faults);

    /// <summary>Waits until the system works again, now that everything has healed, and checks what it has done.</summary>
    protected abstract Task RecoverAsync();

    /// <summary>Checks what is left when all machines have stopped.</summary>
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

    /// <summary>What the system is doing, for the report of a violation.</summary>
    protected virtual string Describe() => string.Empty;

    /// <summary>Is called while <see cref="UntilAsync"/> waits: starts again what may have ended by itself.</summary>
    protected virtual void Supervise()
    {
    }

    /// <summary>Waits until something holds. It is a violation if that takes longer than a recovery may.</summary>
    /// <param name="holds">Looks at it.</param>
    /// <param name="check">Name of the violation.</param>
    /// <param name="problem">Describes it.</param>
    protected async Task UntilAsync(Func<bool> holds, string check, Func<string> problem)
    {
        ArgumentNullException.ThrowIfNull(holds);
        ArgumentNullException.ThrowIfNull(problem);
        TimeSpan deadline = World.Now + Times.Recovery;
        while (!holds())
        {
            if (World.Now > deadline)
            {
                string state = Describe();
                World.Fail(
                    ViolationClass.Liveness,
                    check,
                    $"{Times.Recovery.TotalSeconds:0} virtual seconds after everything healed, "
                        + $"{problem()}{(state.Length == 0 ? state : $"; {state}")}");
                return;
            }

            Supervise();
            await Harness.Clock.DelayAsync(PollInterval, CancellationToken.None);
        }
    }

    /// <summary>
    /// Waits until every client has got two more answers: the first may be of a request that was sent before everything healed.
    /// </summary>
    /// <param name="answers">Counts the answers of each client.</param>
    /// <param name="check">Name of the violation.</param>
    protected Task ProgressAsync(Func<IEnumerable<long>> answers, string check)
    {
        ArgumentNullException.ThrowIfNull(answers);
        long[] before = [.. answers()];
        return UntilAsync(
            () => answers().Zip(before).All(static client => client.First >= client.Second + 2),
            check,
            () => $"a client gets nothing acknowledged "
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
            SortedDictionary<string, int> left = Look(machine);

            // A look costs as much as thousands of steps, so the pauses grow.
            for (TimeSpan pause = FirstLookPause; left.Count > 0; pause *= 2)
            {
                if (World.Now - start > timeout)
                {
                    string fields = string.Join(", ", left.Select(static field => $"{field.Key} ({field.Value})"));
                    World.Fail(ViolationClass.Leak, "leak.retained", $"{machine.Name} is idle, and still holds items in {fields}");
                    return;
                }

                await Harness.Clock.DelayAsync(pause, CancellationToken.None);
                left = new(Look(machine).Where(field => left.ContainsKey(field.Key)).ToDictionary(), StringComparer.Ordinal);
            }
        }

        SortedDictionary<string, int> Look(Machine machine) => machine.Process is { IsAlive: true } process ? retained.Of(process) : [];
    }

    /// <summary>Begins a phase: the trace shows it.</summary>
    protected void Enter(string phase)
    {
        ArgumentException.ThrowIfNullOrEmpty(phase);
        World.Trace.Emit(TraceKind.Phase, null, phase.Length, 0, phase);
    }
}
