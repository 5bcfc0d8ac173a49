namespace SimGraph.Hosting.Model.Description;

/// <summary>How a <see cref="HostedSystem"/> is supervised. The defaults are those of a Compose file.</summary>
internal sealed record SystemRules
{
    /// <summary>The rules of <c>--machine</c>. The interval gives a server time to listen before its client starts.</summary>
    public static SystemRules OfMachines { get; } =
        new() { StartInterval = TimeSpan.FromSeconds(1), HasContainers = false, EndsWithWorkload = true, HasShortFaults = true };

    /// <summary>
    /// If set, the services start in their order at this interval, without a wait for their health, and the network fails from the start.
    /// </summary>
    public TimeSpan? StartInterval { get; init; }

    /// <summary>
    /// Whether programs run as under a container engine: they inherit no variables, their names resolve only while they run, a slow stop
    /// during the faults ends in a kill, and a completed program does not run again when its machine restarts.
    /// </summary>
    public bool HasContainers { get; init; } = true;

    /// <summary>Whether the run ends with the first process of the workload, without a recovery of the services or a check.</summary>
    public bool EndsWithWorkload { get; init; }

    /// <summary>Whether seeds draw many short faults of a few kinds, which programs without a restart policy can withstand.</summary>
    public bool HasShortFaults { get; init; }

    /// <summary>Whether <c>--machine</c> options can describe the system.</summary>
    internal bool ListsMachines => this == OfMachines;
}
