using System.Reflection;
using System.Threading.Channels;
using Microsoft.Coyote.Rewriting;
using CoyoteSemaphore = Microsoft.Coyote.Rewriting.Types.Threading.SemaphoreSlim;

#pragma warning disable VSTHRD200 // The names are those of .NET.

namespace SimGraph.Coyote.Hooks;

/// <summary>
/// Replaces calls that return a task which Coyote does not know (simulation/CoyoteRewriter/ReplacedCalls.cs). Only the threads of the
/// schedule complete these tasks, so it is enough to tell Coyote about them.
/// </summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class TaskReplacements
{
    public static Task Delay(TimeSpan delay, TimeProvider clock) => Known(Task.Delay(delay, clock));

    public static Task Delay(TimeSpan delay, TimeProvider clock, CancellationToken token) => Known(Task.Delay(delay, clock, token));

    public static Task WaitAsync(Task task, CancellationToken token) => Known(task.WaitAsync(token));

    public static Task WaitAsync(Task task, TimeSpan limit, TimeProvider clock) => Known(task.WaitAsync(limit, clock));

    public static Task WaitAsync(Task task, TimeSpan limit, TimeProvider clock, CancellationToken token) =>
        Known(task.WaitAsync(limit, clock, token));

    public static Task<T> WaitAsync<T>(Task<T> task, CancellationToken token) => Known(task.WaitAsync(token));

    public static Task<T> WaitAsync<T>(Task<T> task, TimeSpan limit, TimeProvider clock) => Known(task.WaitAsync(limit, clock));

    public static Task<T> WaitAsync<T>(Task<T> task, TimeSpan limit, TimeProvider clock, CancellationToken token) =>
        Known(task.WaitAsync(limit, clock, token));

    public static Task CancelAsync(CancellationTokenSource source) => Known(source.CancelAsync());

    public static Task GetCompletion<T>(ChannelReader<T> reader) => Known(reader.Completion);

    /// <summary>The finalizer would stop a forgotten timer at a moment that no trace can repeat.</summary>
    public static PeriodicTimer New(TimeSpan period, TimeProvider clock)
    {
        var timer = new PeriodicTimer(period, clock);
#pragma warning disable CA1816 // The clock ends with the schedule.
        GC.SuppressFinalize(timer);
#pragma warning restore CA1816
        return timer;
    }

    // Coyote replaces these in a call, but not in a delegate such as Task.Run(semaphore.Release).
    public static int Release(SemaphoreSlim semaphore) => CoyoteSemaphore.Release(semaphore);

    public static void Wait(SemaphoreSlim semaphore) => CoyoteSemaphore.Wait(semaphore);

    public static Task WaitAsync(SemaphoreSlim semaphore) => WaitAsync(semaphore, CancellationToken.None);

    /// <summary>Coyote's own semaphore ignores the token. This joins its queue, and leaves it on cancellation.</summary>
    public static Task WaitAsync(SemaphoreSlim semaphore, CancellationToken token)
    {
        if (semaphore.GetType().GetField("AsyncAwaiters", BindingFlags.NonPublic | BindingFlags.Instance)?.GetValue(semaphore)
            is not Queue<TaskCompletionSource<bool>> waiters)
        {
            return Known(semaphore.WaitAsync(token));
        }

        if (token.IsCancellationRequested)
        {
            return Task.FromCanceled(token);
        }

        if (CoyoteSemaphore.Wait(semaphore, 0, token))
        {
            return Task.CompletedTask;
        }

        var turn = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        waiters.Enqueue(turn);
        token.UnsafeRegister(_ => Leave(waiters, turn, token), state: null);
        return Known(turn.Task);
    }

    private static void Leave(Queue<TaskCompletionSource<bool>> waiters, TaskCompletionSource<bool> turn, CancellationToken token)
    {
        TaskCompletionSource<bool>[] others = [.. waiters.Where(waiter => waiter != turn)];
        waiters.Clear();
        Array.ForEach(others, waiters.Enqueue);
        turn.TrySetCanceled(token);
    }

    private static T Known<T>(T task)
        where T : Task
    {
        if (CoyoteInternals.RuntimeOfThread is { } runtime)
        {
            CoyoteInternals.RegisterKnownControlledTask(runtime, task);
        }

        return task;
    }
}
