using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Simulation.Stops;

/// <summary>The tasks that call a component in its own process, so that its stop meets pending calls.</summary>
#pragma warning disable CA1001 // EndAsync stops the scope.
internal sealed class StopCallers(StopLab lab, IPlatform platform, StopComponent component, Leftovers leftovers)
#pragma warning restore CA1001
{
    public const string PendingText = "a call is still pending after the stop";

    private readonly TaskScope _scope = new(platform.Tasks, lab.IsStrict ? StopLab.Operations : StopLab.UserScope);
    private readonly TaskCompletionSource _released = new();
    private TaskCompletionSource? _idle;
    private int _pending;

    /// <summary>Whether a stop has been called.</summary>
    public bool IsStopping { get; set; }

    /// <summary>Whether the stop has returned. Only a strict component is called after that, and must refuse.</summary>
    public bool IsStopped { get; set; }

    /// <summary>Completes when the tasks that have called the component may end.</summary>
    public Task Released => _released.Task;

    public void Begin()
    {
        for (int user = 0; user < component.Operators; user++)
        {
            int number = user;
            _scope.Run(lab.IsStrict ? "use" : "Call", stopping => OperateAsync(number, stopping));
        }
    }

    public void Release() => _released.SetResult();

    public Task WaitForPendingAsync() => _pending == 0 ? Task.CompletedTask : (_idle = new TaskCompletionSource()).Task;

    public Task EndAsync() => _scope.StopAsync();

    /// <summary>A stopped component does no more work, so a caller that still waits after this time would wait forever.</summary>
    public async Task RequireEndAsync(TimeSpan answerTimeout)
    {
        TimeSpan closing = lab.Plan.HasSlowInnerStops ? StopPathChecks.SlowClosing : TimeSpan.Zero;
        await StopLab.DelayAsync(platform, (2 * StopLab.Think) + closing + answerTimeout);
        lab.Require(_scope.SnapshotAlive().Count == 0, "stop.call-pending", PendingText);
        await EndAsync();
    }

    private async Task OperateAsync(int user, CancellationToken stopping)
    {
        await component.WaitUntilUsableAsync();
        while (true)
        {
            if (lab.Now > lab.RestFrom)
            {
                await Released;
            }

            bool wasStopped = IsStopped;
            if (wasStopped && !lab.IsStrict)
            {
                await Released;
                return;
            }

            bool isRefused = await CallAsync(user, wasStopped);
            if (wasStopped)
            {
                return;
            }

            // A caller that the stop has refused tries once more after the stop has returned.
            await (isRefused && IsStopping ? Released : PauseAsync(stopping));
            await lab.IdleEnd;
        }
    }

    // The checks of a strict component excuse the timers of callers. Those of other components do not, so a pause must not have one.
    // It grows with the distance from the stop, so the end of the test must cut it short.
    private Task PauseAsync(CancellationToken stopping) =>
        lab.IsStrict ? platform.Clock.DelayAsync(lab.NextPause(), stopping) : lab.WaitAsync(lab.NextPause(), stopping);

    // Returns whether the call was refused.
    private async Task<bool> CallAsync(int user, bool wasStopped)
    {
        _pending++;
        try
        {
            using IDisposable call = leftovers.BeginCall();
            await component.OperateAsync(user);
            lab.Require(!wasStopped, "stop.still-usable", "an operation after the stop succeeded");
            lab.World.Count("operations");
        }
        catch (Exception exception) when (component.IsRefusal(exception))
        {
            lab.World.Count("refusals");
            return true;
        }
        catch (Exception exception) when (component.IsAnswer(exception))
        {
            lab.World.Count("failures");
        }
        finally
        {
            if (--_pending == 0)
            {
                _idle?.TrySetResult();
            }
        }

        return false;
    }
}
