using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Phases;

/// <summary>A run that boots its programs, injects the faults of a plan, and restarts each program that a fault has ended.</summary>
public abstract class ScriptedRun : PhasedRun
{
    private readonly IScriptedPlan _plan;
    private readonly List<IMachineProgram> _programs = [];
    private readonly List<Machine> _machines = [];

    /// <param name="world">The world of the run.</param>
    /// <param name="harness">The scenario's own platform.</param>
    /// <param name="plan">Times and faults.</param>
    protected ScriptedRun(World world, IPlatform harness, IScriptedPlan plan)
        : base(world, harness, TimesOf(plan ?? throw new ArgumentNullException(nameof(plan)))) => _plan = plan;

    /// <inheritdoc/>
    public sealed override IReadOnlyList<Machine> Machines => _machines;

    /// <inheritdoc cref="MachineFaults.SweptKinds"/>
    protected virtual IReadOnlyList<MachineFaultKind>? SweptKinds => null;

    /// <inheritdoc/>
    public sealed override bool MayLoseDisk(Machine machine) => ProgramOf(machine).MayLoseDisk;

    /// <inheritdoc/>
    public override void Boot(Machine machine) => ProgramOf(machine).Boot();

    /// <summary>Adds a program, and returns it. Programs boot and stop in the order in which they were added.</summary>
    /// <exception cref="ArgumentException">Its machine already has a program.</exception>
    protected T Add<T>(T program)
        where T : class, IMachineProgram
    {
        ArgumentNullException.ThrowIfNull(program);
        if (_machines.Contains(program.Machine))
        {
            throw new ArgumentException($"Machine {program.Machine.Name} already has a program.", nameof(program));
        }

        _programs.Add(program);
        _machines.Add(program.Machine);
        return program;
    }

    /// <inheritdoc/>
    protected override void Start(TaskScope faults)
    {
        BootAll();
        new MachineFaults(World, Harness, _plan.Faults, Times.Stop, this, faults) { Triggers = _plan.Triggers, SweptKinds = SweptKinds }
            .Start();
    }

    private static PhaseTimes TimesOf(IScriptedPlan plan) => new(plan.SafetyTime, plan.LivenessLimit, plan.StopLimit);

    private IMachineProgram ProgramOf(Machine machine) =>
        _programs.Find(program => program.Machine == machine)
            ?? throw new ArgumentException("No program was added for this machine.", nameof(machine));
}
