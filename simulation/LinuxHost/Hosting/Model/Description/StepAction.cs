namespace SimGraph.Hosting;

/// <summary>What a <see cref="HostedStep"/> does.</summary>
public enum StepAction
{
    /// <summary>Only waits.</summary>
    Wait,

    /// <summary>Injects <see cref="HostedStep.Fault"/>.</summary>
    Fault,

    /// <summary>Ends the scripted faults of the targets, or all scripted faults if there are no targets.</summary>
    Heal,

    /// <summary>Kills the running program, if any, and starts a program. Later restarts use that program.</summary>
    Start,

    /// <summary>Starts a program, and waits for its exit.</summary>
    Run,

    /// <summary>Stops the targets gracefully. They stay off until a step starts them.</summary>
    Stop,

    /// <summary>Stops one replica after the other, starts it with another build, and waits until it is healthy.</summary>
    Upgrade,

    /// <summary>Kills the primary of a PostgreSQL standby, which stays off until a step starts it, and promotes the standby.</summary>
    Promote,
}
