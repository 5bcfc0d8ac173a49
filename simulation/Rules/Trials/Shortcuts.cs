namespace SimGraph.Rules.Trials;

// All shortcuts are on by default. SIMGRAPH_SHORTCUTS=None turns them off, and a list such as IdleServers,FewerHooks selects some. With
// IdleServers, a server's own timers are up to 2 s late, and those of the application stay exact.

/// <summary>The ways in which a search saves time. None may change a finding, which ApplicationTests checks.</summary>
[Flags]
internal enum Shortcuts
{
    None = 0,

    /// <summary>A database or cache without work sleeps during short waits too, and not only during long ones.</summary>
    IdleServers = 1,

    /// <summary>Screening runs without the race detector, and walks stacks only where a verdict needs them.</summary>
    FewerHooks = 2,

    /// <summary>A trial gets no run of its own if it could only show a cause that is already confirmed.</summary>
    OneConfirmation = 4,

    All = IdleServers | FewerHooks | OneConfirmation,
}
