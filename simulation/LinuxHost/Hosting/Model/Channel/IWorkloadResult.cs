using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Channel;

/// <summary>What an extension reports about a run. The driver receives it as the <c>Workload</c> of the run's result.</summary>
internal interface IWorkloadResult
{
    IWorkloadResult Hide(SecretValues secrets);
}

/// <summary>Carries a result together with its type.</summary>
internal sealed record WorkloadMessage(IWorkloadResult Result);
