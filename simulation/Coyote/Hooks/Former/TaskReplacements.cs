using System.Reflection;
using Microsoft.Coyote.Rewriting;
using CoyoteSemaphore = Microsoft.Coyote.Rewriting.Types.Threading.SemaphoreSlim;
using CoyoteTask = Microsoft.Coyote.Rewriting.Types.Threading.Tasks.Task;

#pragma warning disable VSTHRD200 // The names are those of .NET.

namespace SimGraph.Coyote.Hooks.Former;

/// <summary>Replaces forms of calls that Coyote's models of tasks and semaphores do not have.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class TaskReplacements
{
#pragma warning disable VSTHRD002 // The call that it replaces blocks too.
    public static void WaitAll(ReadOnlySpan<Task> tasks) => CoyoteTask.WaitAll(tasks.ToArray());
#pragma warning restore VSTHRD002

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
            return semaphore.WaitAsync(token);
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
        return turn.Task;
    }

    private static void Leave(Queue<TaskCompletionSource<bool>> waiters, TaskCompletionSource<bool> turn, CancellationToken token)
    {
        TaskCompletionSource<bool>[] others = [.. waiters.Where(waiter => waiter != turn)];
        waiters.Clear();
        Array.ForEach(others, waiters.Enqueue);
        turn.TrySetCanceled(token);
    }
}
