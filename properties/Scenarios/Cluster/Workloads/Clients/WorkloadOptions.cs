using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Client;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>The options of a <see cref="ClientWorkload"/>.</summary>
/// <param name="Client">How the client reaches the cluster.</param>
/// <param name="OperationTimeout">The timeout of one operation.</param>
/// <param name="ThinkTimeMax">The longest pause between operations.</param>
/// <param name="ReadPercent">The share of reads among the operations.</param>
/// <param name="LeaseReadPercent">The share of reads that use the lease.</param>
/// <param name="OperationsMax">The number of operations after which the client waits to be resumed.</param>
/// <param name="Acknowledgements">The levels that its writes request; null for the default.</param>
/// <param name="Sizes">The size of its commands; null for small ones.</param>
/// <param name="WorksInBursts">Whether its pauses end together with those of the other clients of its process.</param>
/// <param name="InitialStateBytes">How much data it writes during its setup.</param>
internal sealed record WorkloadOptions(
    ClientOptions Client, TimeSpan OperationTimeout, TimeSpan ThinkTimeMax, int ReadPercent, int LeaseReadPercent, int OperationsMax,
    AcknowledgementPlan? Acknowledgements,
    SizePlan? Sizes = null,
    bool WorksInBursts = false,
    int InitialStateBytes = 0);
