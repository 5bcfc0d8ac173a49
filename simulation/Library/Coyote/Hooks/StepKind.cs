namespace SimGraph.Coyote.Hooks;

/// <summary>What a step of the user's code does.</summary>
internal enum StepKind
{
    Read,
    Write,

    /// <summary>It uses a lock or another object that is made for threads, or awaits something that has not ended.</summary>
    Wait,

    /// <summary>It uses something that may have shared state, such as a package that is not rewritten.</summary>
    Use,
}
