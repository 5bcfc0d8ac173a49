namespace SimGraph.Rules.Comparison;

/// <summary>What is wrong in a <see cref="Breach"/>. A doubt reads it in order to know whether its condition would fit.</summary>
internal enum Harm
{
    /// <summary>Something that hardly any design intends, such as an exception or a deleted row. Few doubts apply to it.</summary>
    Defect,

    /// <summary>Two overlapping requests have an effect that no sequence has.</summary>
    Conflict,

    /// <summary>A change or a call has happened twice.</summary>
    Copy,

    /// <summary>A change is missing, although the request has succeeded.</summary>
    Loss,

    /// <summary>A failed request leaves changes behind, and no retry has been seen to repair them.</summary>
    Remains,

    /// <summary>A request that has failed leaves changes, which a retry completes.</summary>
    Unfinished,

    /// <summary>A retry is refused, although the fault is over.</summary>
    Blockage,

    /// <summary>The end of the process cuts work off.</summary>
    Interruption,

    /// <summary>The request ignores a failed call, and the test's assertions then fail.</summary>
    IgnoredCall,

    /// <summary>The same, where the failed call should have removed or replaced an entry of a cache.</summary>
    StaleEntry,

    /// <summary>A default is stored in place of a value that could not be read.</summary>
    StoredDefault,

    /// <summary>The data may be right, but a client gets a wrong answer. See <see cref="Breach.WrongAnswer"/>.</summary>
    WrongAnswer,

    /// <summary>A connection or a lock is not returned, even without a fault.</summary>
    ConstantLeak,

    /// <summary>Later requests get no fault, but their background work no longer happens.</summary>
    Standstill,

    /// <summary>Work throws after the successful answer of its request.</summary>
    LateException,
}
