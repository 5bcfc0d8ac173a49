using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Services;

/// <summary>Treats all programs of a run but the last as services: they suffer planned faults, and are restarted when they end.</summary>
internal sealed record ServicePlan
{
    /// <summary>
    /// The exit code of a service or job that fails in an orderly way. It is a violation only if it recurs after the faults.
    /// </summary>
    [KeptInShrinking]
    public int FailureCode { get; init; }

    /// <summary>Texts that no program may print. They distinguish a defect from a failure that a fault explains.</summary>
    [KeptInShrinking]
    public IReadOnlyList<string> ForbiddenOutput { get; init; } = [];

    /// <summary>Executed before the services start.</summary>
    [KeptInShrinking]
    public IReadOnlyList<ScriptStep> Setup { get; init; } = [];

    /// <summary>Executed when the last program has started. Scripts expect exact outcomes, so other faults begin after them.</summary>
    [KeptInShrinking]
    public IReadOnlyList<ScriptStep> Incident { get; init; } = [];

    /// <summary>The time at which all faults end, counted from the end of the incident.</summary>
    [KeptInShrinking]
    public TimeSpan FaultTime { get; init; }

    public IReadOnlyList<ServiceFault> Faults { get; init; } = [];

    /// <summary>Run one after the other during the faults. When jobs and faults have ended, the last program receives SIGTERM.</summary>
    [KeptInShrinking]
    public IReadOnlyList<OperatorJob> Jobs { get; init; } = [];
}
