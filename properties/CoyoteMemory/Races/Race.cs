using Microsoft.Coyote.Random;
using Microsoft.Coyote.Runtime;
using SimGraph.Coyote;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Runtime;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>Runs small scenarios in which threads call one class, as they do in a node, under an <see cref="AccessWatch"/>.</summary>
internal static class Race
{
    // A thread that polls would use up a long unfair part.
    private static readonly CoyoteTestOptions Options = new() { Schedules = 80, StepLimit = 4000 };

    /// <summary>Fails if a schedule fails, or has a data race in one of the watched classes. The first one names the scenario.</summary>
    internal static void Explore(Type[] watched, Func<Task> scenario) => CoyoteTest.Run(Watch(watched, scenario), OptionsOf(watched));

    /// <summary>Returns the report of a scenario that is expected to fail.</summary>
    internal static string Find(Type[] watched, Func<Task> scenario) => Planted.Find(Watch(watched, scenario), OptionsOf(watched));

    /// <summary>Runs each action on a thread of its own.</summary>
    internal static Task RunAsync(params Action[] threads) => Task.WhenAll(Array.ConvertAll(threads, static thread => Task.Run(thread)));

    /// <summary>Runs each function as a task of its own.</summary>
    internal static Task RunTasksAsync(params Func<Task>[] tasks) => Task.WhenAll(Array.ConvertAll(tasks, static task => Task.Run(task)));

    /// <summary>Repeats actions in random order until the work has ended, so that they can meet each access of that work.</summary>
    internal static Task RepeatDuringAsync(Task work, params Action[] actions)
    {
        do
        {
            actions[Generator.Create().NextInteger(actions.Length)]();
            SchedulingPoint.Yield();
        }
        while (!work.IsCompleted);

        return work;
    }

    /// <summary>Returns false if the task is cancelled.</summary>
    internal static async Task<bool> CompletesAsync(Task task)
    {
        try
        {
            await task;
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    private static CoyoteTestOptions OptionsOf(Type[] watched) => Options with { Name = $"races in {watched[0].Name.Split('`')[0]}" };

    private static Func<IPlatform, Task> Watch(Type[] watched, Func<Task> scenario) => _ =>
    {
        AccessWatch.Start(watched);
        return scenario();
    };
}
