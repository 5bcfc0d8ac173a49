using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A process may end on an error of its disk, however its store reports that.</summary>
public sealed class ExcuseTests
{
    // The first to throw such an exception is .NET's awaiter.
    [Fact]
    public void A_disk_error_excuses_an_exception_that_a_store_puts_into_a_task() => Runs.Passing(static async (world, _) =>
    {
        var commit = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        world.AddMachine("server", new()).Boot(async (_, _) => await commit.Task).MayFail = true;
        await Task.Delay(1000);
        commit.SetException(new CommitException());
        await Task.Delay(1000);
    });

#pragma warning disable CA1032, CA1064 // Only this test creates it.
    private sealed class CommitException : Exception;
#pragma warning restore CA1032, CA1064
}
