namespace SimGraph.Hosting.Native;

/// <summary>How a native machine answers a system call.</summary>
internal enum SupportLevel
{
    /// <summary>A handler answers as Linux does.</summary>
    Simulated,

    /// <summary>A handler answers, with limits.</summary>
    Partial,

    /// <summary>The real kernel answers, without a stop.</summary>
    Real,

    /// <summary>The call returns 0.</summary>
    Ignored,

    /// <summary>The call fails with an error that programs expect.</summary>
    Fails,

    /// <summary>The call ends the run, because programs have no fallback.</summary>
    Unsupported,
}
