namespace SimGraph.Runtime.Probes;

/// <summary>
/// Marks a collection that holds items by design while the process is idle. The scenarios report any other such collection as a leak.
/// On a method, it applies to the captured variables. On a class, it excludes all fields from the check.
/// </summary>
[AttributeUsage(AttributeTargets.Field | AttributeTargets.Method | AttributeTargets.Class)]
internal sealed class LongLivedAttribute(RetentionReason reason) : Attribute
{
    public RetentionReason Reason { get; } = reason;
}

/// <summary>Why a collection is not empty in an idle process. The scenarios allow a number of items for each reason.</summary>
internal enum RetentionReason
{
    /// <summary>Data, or a buffer with the last command. It has a size limit of its own.</summary>
    Data,
    OnePerMachine,
    OnePerConnection,
    OnePerClient,
    OnePerWorker,
    IdleTasks,
    RunningTasks,
    ChildScopes,
    VectorIndexes,
    Subscriptions,
    Sockets,
    PublisherSockets,
}
