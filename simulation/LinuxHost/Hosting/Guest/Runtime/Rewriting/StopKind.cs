namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>What a method promises about the work of its object.</summary>
internal enum StopKind
{
    /// <summary>Nothing: it is no stop, or it stops only the part that an argument selects.</summary>
    None,

    /// <summary>The work ends, but the caller may have to wait for that in another way.</summary>
    MayOnlySignal,

    /// <summary>The work has ended when it returns.</summary>
    Stop,
}
