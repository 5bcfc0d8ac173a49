namespace SimGraph.Simulation.Kernel;

/// <summary>The parts of a violation's message. Recordings store the values, so add new ones at the end.</summary>
internal enum SectionKind
{
    /// <summary>The beginning of the statement, which names the program or the run.</summary>
    Subject,

    /// <summary>What went wrong.</summary>
    Statement,

    /// <summary>The option of <c>simgraph host</c> that relaxes the check.</summary>
    Hint,

    /// <summary>The exception, stacks or resources that the statement introduces.</summary>
    Evidence,

    /// <summary>The kernel's list of the tasks that are still alive.</summary>
    Tasks,

    /// <summary>What one task or thread of a machine waits for, with its stack.</summary>
    Wait,

    /// <summary>More lines about this failure.</summary>
    Note,

    /// <summary>Background that points to no particular event, such as the phase of the run or the broken rule.</summary>
    Context,

    /// <summary>The state of the whole system.</summary>
    State,

    /// <summary>What only <c>--verbose</c> prints.</summary>
    Details,

    /// <summary>The last lines that the programs printed, each as <c>TIME MACHINE | TEXT</c>.</summary>
    Output,
}
