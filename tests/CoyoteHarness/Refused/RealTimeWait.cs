namespace SimGraph.Coyote.Tests.Refused;

/// <summary>
/// A scenario that the build would reject if this namespace were not exempt. It shows that strict mode rejects it as well.
/// </summary>
internal static class RealTimeWait
{
    internal static async Task RunAsync()
    {
        var source = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task setter = Task.Run(source.SetResult);
        await source.Task.WaitAsync(TimeSpan.FromMinutes(1));
        await setter;
    }
}
