using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Stops;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>
/// A component that is opened in its owner's scope and is stopped directly or through that owner. A stop during the opening cancels the
/// opening and waits for it to end.
/// </summary>
#pragma warning disable CA1001 // StopAsync ends it; the token source holds no timer and no handle.
internal abstract class OwnedComponent(IPlatform platform, TimeSpan bound) : StopComponent
#pragma warning restore CA1001
{
    private readonly TaskScope _owner = new(platform.Tasks, "owner");
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _started;

    protected IPlatform Platform => platform;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_stopping.IsCancellationRequested)
        {
            // Such a component has no start of its own, and a stopped owner refuses a new one.
            await _owner.StopAsync(bound);
            _owner.CreateChild("refused");
            return;
        }

        _started = true;
        try
        {
            await OpenAsync(_owner, _stopping.Token);
        }
        finally
        {
            _opened.TrySetResult();
        }
    }

    public override async Task BeforeStopAsync()
    {
        _stopping.Cancel();
        if (_started)
        {
            await _opened.Task;
        }
    }

    // Never both, because either stop would hide what the other leaves.
    public override Task StopAsync(int way) => way % 2 == 0 ? StopOpenedAsync() : _owner.StopAsync(bound);

    // With a stopped owner, the open call fails late, and must close what it has already opened.
    public override async Task CloseAsync()
    {
        await _owner.StopAsync(bound);
        await Assert.ThrowsAsync<ScopeStoppedException>(() => OpenAsync(_owner, StopLab.Uncancelled));
    }

    public override bool IsAnswer(Exception exception) => IsDiskFailure(exception) || exception is OperationCanceledException;

    public override bool IsRefusal(Exception exception) =>
        exception is ScopeStoppedException or InvalidOperationException { Message: NotRunningText };

    private const string NotRunningText = "not open";

    protected abstract Task OpenAsync(TaskScope owner, CancellationToken cancellationToken);

    /// <summary>Stops the component, if it was opened.</summary>
    protected abstract Task StopOpenedAsync();

    /// <summary>The exception for using the component before it was opened.</summary>
    protected static InvalidOperationException NotRunning() => new(NotRunningText);
}
