namespace SimGraph.Coyote.Hooks;

/// <summary>What a step of the user's code does.</summary>
internal enum StepKind
{
    Read,
    Write,

    /// <summary>It asks for a lock, or awaits something that has not ended.</summary>
    Wait,
}
