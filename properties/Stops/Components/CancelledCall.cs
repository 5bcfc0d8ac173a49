namespace SimGraph.Tests.Stops.Components;

/// <summary>A component that is one long call. Its token stops it, and it must have left nothing when it returns.</summary>
internal abstract class CancelledCall : SingleUseComponent
{
    private Task _call = Task.CompletedTask;

    protected abstract Task RunAsync(CancellationToken stopping);

    protected override Task CreateAsync(CancellationToken stopping)
    {
        _call = RunToEndAsync(stopping);
        return Task.CompletedTask;
    }

    protected override Task EndAsync() => _call;

    private async Task RunToEndAsync(CancellationToken stopping)
    {
        try
        {
            await RunAsync(stopping);
        }
        catch (Exception exception) when (IsAnswer(exception) || (IsRefusal(exception) && stopping.IsCancellationRequested))
        {
            // The fault or the stop has ended the call.
        }
    }
}
