namespace SimGraph.Simulation.Reports.Stories;

/// <summary>The kinds of items of which a story always shows the best ones.</summary>
internal enum ItemKind
{
    None,

    /// <summary>An exception that a program has logged.</summary>
    Exception,

    /// <summary>A log line with the level Error or Critical.</summary>
    Error,

    /// <summary>A thread switch at a source line that shrinking has kept.</summary>
    Switch,

    /// <summary>Another thread's access to a field of the same name during such a switch.</summary>
    Overlap,

    /// <summary>A preemption of a thread in the library.</summary>
    Preemption,

    /// <summary>The holder of a file lock that was refused.</summary>
    Lock,

    /// <summary>The last write of the row that the violation names.</summary>
    Row,

    /// <summary>The exit of a program that others need.</summary>
    Exit,

    /// <summary>The call or the return of the stop that a stop property checks.</summary>
    Stop,
}
