namespace SimGraph.Runtime.Probes;

/// <summary>A <see cref="SynchronizationContext"/> whose stop paths may be observed.</summary>
internal interface IStopObserverOwner
{
    IStopObserver? StopObserver { get; }
}
