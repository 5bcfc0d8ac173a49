using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Changes machines between two steps, which the thread of a program cannot do itself.</summary>
internal sealed class ForMachines(Machine[] machines, Action<Machine> action) : ScheduledEvent
{
    protected internal override void Fire() => Array.ForEach(machines, action);
}
