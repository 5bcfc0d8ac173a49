using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class RuntimeAsyncTests
{
    [Fact]
    public void The_methods_of_these_tests_use_runtime_async() => Assert.True(typeof(RuntimeAsyncTests)
        .GetMethod(nameof(CallAsync), BindingFlags.NonPublic | BindingFlags.Static)!.MethodImplementationFlags
        .HasFlag(MethodImplAttributes.Async));

    [Theory]
    [InlineData(false, 0)]
    [InlineData(false, 3)]
    [InlineData(true, 0)]
    [InlineData(true, 3)]
    public void A_waiter_and_its_callers_run_inside_SetResult_as_on_a_server(bool keepsContext, int depth) => Runs.Passing(_ =>
    {
        var signal = new TaskCompletionSource();
        Task waiter = CallAsync(signal, keepsContext, depth);
        var setter = new Thread(() =>
        {
            signal.SetResult();
            Assert.True(waiter.IsCompleted);
        });
        setter.Start();
        setter.Join();
        return waiter;
    });

    // .NET 11.0 inlines the method only with DOTNET_JitAsyncInlining=1.
    [Fact]
    public void The_caller_of_an_inlined_method_runs_inside_SetResult_too() => Runs.Passing(static _ =>
    {
        var signal = new TaskCompletionSource();
        Task waiter = CallInlinedAsync(signal);
        signal.SetResult();
        Assert.True(waiter.IsCompleted);
        return waiter;
    });

    [Fact]
    public void A_forced_yield_is_queued() => Runs.Passing(static _ =>
    {
        Task yielding = YieldAsync();
        Assert.False(yielding.IsCompleted);
        return yielding;
    });

    [Fact]
    public void A_caller_in_a_crashed_process_is_not_resumed() => Runs.Passing(static async (world, _) =>
    {
        (TaskCompletionSource signal, Task? waiter) = (new(), null);
        Machine machine = world.AddMachine("server", new());
        machine.Boot((_, _) => waiter = CallAsync(signal, keepsContext: false, depth: 1));
        await Task.Delay(1000);
        machine.Crash();
        signal.SetResult();
        await Task.Delay(1);
        Assert.False(waiter!.IsCompleted);
    });

    [RuntimeAsyncMethodGeneration(true)]
    private static async Task YieldAsync() => await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);

    [RuntimeAsyncMethodGeneration(true)]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static async Task CallInlinedAsync(TaskCompletionSource signal) => await InlinedAsync(signal).ConfigureAwait(false);

    [RuntimeAsyncMethodGeneration(true)]
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static async Task InlinedAsync(TaskCompletionSource signal)
    {
        await signal.Task.ConfigureAwait(false);
        GC.KeepAlive(signal);
    }

    [RuntimeAsyncMethodGeneration(true)]
    private static async Task CallAsync(TaskCompletionSource signal, bool keepsContext, int depth)
    {
        switch (keepsContext, depth)
        {
            case (true, 0):
                await signal.Task;
                break;
            case (false, 0):
                await signal.Task.ConfigureAwait(false);
                break;
            case (true, _):
                await CallAsync(signal, keepsContext, depth - 1);
                break;
            default:
                await CallAsync(signal, keepsContext, depth - 1).ConfigureAwait(false);
                break;
        }
    }
}
