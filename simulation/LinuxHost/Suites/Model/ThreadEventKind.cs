namespace SimGraph.Hosting.Suites.Model;

/// <summary>What a <see cref="ThreadEvent"/> records.</summary>
internal enum ThreadEventKind
{
    /// <summary>A test begins.</summary>
    Begin,

    /// <summary>A test ends.</summary>
    End,

    /// <summary>The tested code starts a thread or a work item.</summary>
    Start,

    Read,
    Write,

    /// <summary>A thread blocks, signals others, sets a timer, or uses the clock or random numbers.</summary>
    Call,

    Switch,
    Stall,

    /// <summary>A thread continues after a switch or a stall.</summary>
    Resume,
}
