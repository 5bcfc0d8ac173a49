namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>A running cluster under measurement.</summary>
internal interface IMeasuredCluster : IAsyncDisposable
{
    /// <summary>The CPU time used so far by the processes that the cluster has started.</summary>
    TimeSpan CpuOfOtherProcesses => TimeSpan.Zero;

    /// <summary>
    /// Creates a client, as a function that writes a payload and completes when the write is acknowledged. The client supports one caller
    /// at a time, and lives as long as the cluster.
    /// </summary>
    Func<byte[], Task> Connect();
}
