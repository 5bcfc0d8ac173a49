using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Faults;

/// <summary>A moment of a run at which a sweep can inject a fault.</summary>
/// <param name="Site">Identifies the kind of task, its action and its previous action.</param>
/// <param name="Task">Identifies the kind of task.</param>
/// <param name="At">The time since the scenario started its triggers.</param>
/// <param name="Step">The scheduler's step.</param>
/// <param name="Machine">The one-based number of the machine among those that the triggers watch.</param>
/// <param name="Kind">The kind of action.</param>
internal readonly record struct SweepPoint(ulong Site, ulong Task, TimeSpan At, long Step, int Machine, SiteKind Kind);
