namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>A kind of mutation of compiled code. The names are part of mutant ids.</summary>
internal enum MutationOperator
{
    /// <summary>A condition is negated.</summary>
    NegatedGuard,

    /// <summary>A strict comparison becomes inclusive, or the reverse.</summary>
    Boundary,

    /// <summary>A constant in an addition, subtraction or division is incremented, as in quorums and next indexes.</summary>
    OffByOne,

    /// <summary>A task is started but not awaited.</summary>
    DroppedAwait,

    SkippedFlush,

    /// <summary>An async method completes successfully instead of throwing.</summary>
    SwallowedException,

    /// <summary>A call gets no cancellation token.</summary>
    SkippedCancellation,

    LockRemoved,

    /// <summary>A lock is released and taken again between the two halves of its statements.</summary>
    LockSplit,
}
