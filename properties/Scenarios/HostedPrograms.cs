using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Properties;

/// <summary>What the programs that machines boot have in common, as hosts of the components under test.</summary>
internal static class HostedPrograms
{
    /// <summary>
    /// Runs a program until it ends or is asked to stop, then stops everything as any host would, and only then throws what ended it.
    /// </summary>
    /// <param name="platform">The machine's.</param>
    /// <param name="run">Starts the components and waits.</param>
    /// <param name="end">Stops them, in whatever state they are.</param>
    /// <param name="stop">Asks to stop.</param>
    public static async Task RunAsync(IPlatform platform, Func<Task> run, Func<Random, Task> end, CancellationToken stop)
    {
        Exception? failure = null;
        try
        {
            await run();
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Asked to stop while starting.
        }
#pragma warning disable CA1031 // Thrown again below.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            failure = exception;
        }

        await end(platform.Random.Get("program.stop"));
        if (failure is not null)
        {
            throw failure;
        }
    }

    /// <summary>Waits until the component ends from within, and then throws what ended it, or the program is asked to stop.</summary>
    public static async Task UntilEitherAsync(Task completion, CancellationToken stop)
    {
        var either = new TaskCompletionSource();
        using CancellationTokenRegistration registration = stop.UnsafeRegister(
            static state => ((TaskCompletionSource)state!).TrySetResult(), either);
        System.Runtime.CompilerServices.TaskAwaiter awaiter = completion.GetAwaiter();
        awaiter.UnsafeOnCompleted(() => either.TrySetResult());
        await either.Task;
        if (completion.IsCompleted)
        {
            await completion;
        }
    }

    /// <summary>Stops as hosts do: once, twice in a row, or twice at the same time.</summary>
    public static async Task StopAsync(Func<Task> stop, Random random)
    {
        switch (random.Next(4))
        {
            case 0:
                await Join.AllAsync([stop(), stop()]);
                break;
            case 1:
                await stop();
                await stop();
                break;
            default:
                await stop();
                break;
        }
    }
}
