namespace SimGraph.Simulation.States;

/// <summary>Runs each continuation at once, so that it belongs to the step that has caused it.</summary>
/// <param name="onFailure">Gets the exception of an async void method.</param>
internal sealed class InlineContext(Action<Exception> onFailure) : SynchronizationContext
{
    public override void Post(SendOrPostCallback d, object? state)
    {
        try
        {
            d(state);
        }
#pragma warning disable CA1031 // It is thrown again after the call of the model.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            onFailure(failure);
        }
    }
}
