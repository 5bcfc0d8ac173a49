namespace SimGraph.Rules.Coverage;

/// <summary>Why a route or a run is only partly checked.</summary>
internal enum GapKind
{
    /// <summary>Some faults could not be injected, or a check could not be made.</summary>
    NotTried,

    /// <summary>A part of the effect is not compared.</summary>
    NotCompared,

    /// <summary>A database could not be read, so a pass is inconclusive.</summary>
    Unreadable,

    /// <summary>A limit has ended the search.</summary>
    Unfinished,

    /// <summary>Something is larger than one of the <see cref="CheckLimits"/>, so more time would not help.</summary>
    Limited,
}
