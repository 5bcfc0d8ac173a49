using System.Text.Json.Serialization;
using SimGraph.Properties.Storage.Audit;
using SimGraph.Properties.Storage.Graph;
using SimGraph.Properties.Storage.Trees;
using SimGraph.Properties.Storage.Wal;

namespace SimGraph.Properties.Storage;

/// <summary>
/// The options of a component and the operations on it. The plan is drawn before any world exists, and its operations are independent of
/// each other.
/// </summary>
[JsonDerivedType(typeof(WalPlan), "wal")]
[JsonDerivedType(typeof(LsmPlan), "lsm")]
[JsonDerivedType(typeof(KeyValuePlan), "kv")]
[JsonDerivedType(typeof(GraphPlan), "graph")]
[JsonDerivedType(typeof(AuditPlan), "audit")]
internal abstract record WorkloadPlan
{
    /// <summary>The number of operations.</summary>
    [JsonIgnore]
    public abstract int Amount { get; }

    /// <summary>The same options without operations: the component is only opened, checked and stopped.</summary>
    public abstract WorkloadPlan WithoutOperations();

    /// <summary>Creates a workload from the plan, identically on each call.</summary>
    public abstract IStorageWorkload Create();
}
