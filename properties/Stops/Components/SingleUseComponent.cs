using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>A component that works from its creation, and so has no start that it could refuse after a stop.</summary>
internal abstract class SingleUseComponent : StopComponent
{
    private CancellationTokenSource Stopping { get; } = new();

    public override Task StartAsync(CancellationToken cancellationToken) =>
        Stopping.IsCancellationRequested ? throw new OperationCanceledException("it has stopped") : CreateAsync(Stopping.Token);

    public override Task StopAsync(int way)
    {
        Stopping.Cancel();
        return EndAsync();
    }

    public override bool IsAnswer(Exception exception) => false;

    public override bool IsRefusal(Exception exception) => exception is OperationCanceledException;

    /// <summary>Creates the component without waiting. The token is cancelled just before <see cref="EndAsync"/>.</summary>
    protected abstract Task CreateAsync(CancellationToken stopping);

    /// <summary>Calls the component's own stop, if it was created.</summary>
    protected abstract Task EndAsync();
}
