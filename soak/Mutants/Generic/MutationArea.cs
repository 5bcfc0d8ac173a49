namespace SimGraph.Soak.Mutants.Generic;

/// <summary>A part of the system in which mistakes are made, and what explores it.</summary>
/// <param name="Assembly">Name of the file without its ending.</param>
/// <param name="Namespace">Types in it and in those below it.</param>
/// <param name="Scenarios">In order; they share the time.</param>
internal sealed record MutationArea(string Assembly, string Namespace, params string[] Scenarios)
{
    /// <summary>Namespaces of its unit tests, with a star for those below them.</summary>
    public IReadOnlyList<string> Tests => Assembly == "SimGraph.Runtime"
        ? ["SimGraph.Tests.Runtime*", "SimGraph.Tests.Conformance*", "SimGraph.Tests.Stops*"]
        : [$"SimGraph.Tests.{Assembly["SimGraph.".Length..]}*"];

    public bool Holds(string typeNamespace) =>
        typeNamespace == Namespace || typeNamespace.StartsWith($"{Namespace}.", StringComparison.Ordinal);

    /// <summary>The parts that scenarios run.</summary>
    public static IReadOnlyList<MutationArea> All { get; } =
    [
        new("SimGraph.Cluster", "SimGraph.Cluster.Consensus", "consensus", "cluster"),
        new("SimGraph.Cluster", "SimGraph.Cluster.Discovery", "discovery", "cluster"),
        new("SimGraph.Replication", "SimGraph.Replication.Node", "cluster"),
        new("SimGraph.Replication", "SimGraph.Replication.StateMachine", "cluster"),
        new("SimGraph.Replication", "SimGraph.Replication.Peers", "cluster"),
        new("SimGraph.Replication", "SimGraph.Replication.Discovery", "discovery", "cluster"),
        new("SimGraph.Replication", "SimGraph.Replication.Client", "cluster", "http"),
        new("SimGraph.Replication", "SimGraph.Replication.Wire", "cluster"),
        new("SimGraph.Replication", "SimGraph.Replication.Folder", "cluster"),
        new("SimGraph.Replication", "SimGraph.Replication.Backup", "backup"),
        new("SimGraph.Replication", "SimGraph.Replication.Fanout", "fanout"),
        new("SimGraph.Storage", "SimGraph.Storage.Log", "storage-wal", "cluster"),
        new("SimGraph.Storage", "SimGraph.Storage.Lsm", "storage-lsm", "storage-kv"),
        new("SimGraph.Storage", "SimGraph.Storage.Graph", "storage-graph"),
        new("SimGraph.Storage", "SimGraph.Storage.Audit", "storage-audit"),
        new("SimGraph.Runtime", "SimGraph.Runtime.Tasks", "primitives", "query", "cluster"),
        new("SimGraph.Runtime", "SimGraph.Runtime.Concurrency", "primitives", "query", "cluster"),
        new("SimGraph.Query", "SimGraph.Query", "query", "http"),
        new("SimGraph.Http", "SimGraph.Http", "http"),
        new("SimGraph.Transfer", "SimGraph.Transfer", "http"),
    ];
}
