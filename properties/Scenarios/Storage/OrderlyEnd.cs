using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Storage;

/// <summary>
/// Checks a component's graceful stop: the stop returns, a second stop changes nothing, and none of its tasks remains, even though the
/// surrounding scope has not been stopped.
/// </summary>
internal static class OrderlyEnd
{
    private const int StopsMax = 20;

    /// <summary>Stops the component, retrying while a hung disk makes the stop time out.</summary>
    public static async Task StopAsync(Func<Task> stop)
    {
        for (int i = 1; ; i++)
        {
            try
            {
                await stop();
                return;
            }
            catch (StopTimeoutException) when (i < StopsMax)
            {
                // A later call waits again.
            }
        }
    }

    /// <summary>Stops the component and checks that its owning scope, which holds nothing else, is empty.</summary>
    /// <exception cref="StorageViolationException">A task is still alive, or the second stop throws.</exception>
    public static async Task StopAsync(string subject, Func<Task> stop, TaskScope owner)
    {
        await StopAsync(stop);
        if (owner.SnapshotAlive() is { Count: > 0 } alive)
        {
            throw new StorageViolationException($"{subject}.outlived-stop", $"the stop returned, but {string.Join(", ", alive)} is alive");
        }

        try
        {
            await stop();
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            throw new StorageViolationException($"{subject}.second-stop-throws", $"{exception.GetType().Name}: {exception.Message}");
        }
    }
}
