namespace SimGraph.RealCluster;

/// <summary>The cluster violated a guarantee.</summary>
internal sealed class ClusterFailureException(string message) : Exception(message);
