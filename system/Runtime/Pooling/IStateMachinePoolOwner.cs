namespace SimGraph.Runtime.Pooling;

/// <summary>A <see cref="SynchronizationContext"/> that runs on one thread, so that its async methods can share a pool.</summary>
internal interface IStateMachinePoolOwner
{
    StateMachinePool StateMachines { get; }
}
