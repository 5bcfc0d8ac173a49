namespace SimGraph.Hosting.Patching;

/// <summary>The calls that <see cref="CollectorStubs"/> inserts, and their arguments.</summary>
internal enum CollectorCall
{
    /// <summary>Before a weak handle receives a target: the target, and the dependent object of a dependent handle.</summary>
    ReferWeakly,

    /// <summary>In the constructor of an object that has a finalizer: the object.</summary>
    CreateFinalizable,

    /// <summary>Before a finalizer is suppressed: the object.</summary>
    SuppressFinalizer,

    /// <summary>Instead of an explicit collection.</summary>
    Collect,

    /// <summary>Instead of <see cref="GC.WaitForPendingFinalizers"/>.</summary>
    WaitForFinalizers,
}
