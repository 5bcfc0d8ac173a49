using Microsoft.Coyote.Random;
using Microsoft.Coyote.Runtime;
using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Tests.Harness;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>Runs small scenarios in which threads call one class, as they do in a node, under an <see cref="AccessWatch"/>.</summary>
internal static class Race
{
    private const int Schedules = 40;

    // A thread that polls would use up a long unfair part.
    private static readonly CoyoteLimits Limits = new() { SwitchesAtFields = false, UnfairSteps = 100 };

    /// <summary>Fails if a schedule fails, or has a data race in one of the watched classes. The first one names the scenario.</summary>
    internal static void Explore(Type[] watched, Func<Task> scenario) =>
        Watch(watched, scenario, body => CoyoteRunner.Explore(NameOf(watched), Schedules * CoyoteMode.SchedulesDivisor, body, Limits));

    /// <summary>Returns the outcome of a scenario that is expected to fail.</summary>
    internal static CoyoteOutcome Search(Type[] watched, Func<Task> scenario) => Watch(
        watched,
        scenario,
        body => CoyoteRunner.Search($"planted {NameOf(watched)}", Schedules * CoyoteMode.SchedulesDivisor, body, Limits));

    internal static CoyoteOutcome Replay(Type[] watched, Func<Task> scenario, string trace) =>
        Watch(watched, scenario, body => CoyoteRunner.Replay(body, trace, Limits));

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

    private static string NameOf(Type[] watched) => $"races in {watched[0].Name.Split('`')[0]}";

    private static CoyoteOutcome Watch(Type[] watched, Func<Task> scenario, Func<Func<Task>, CoyoteOutcome> run)
    {
        try
        {
            return run(() =>
            {
                AccessWatch.Start(watched);
                return scenario();
            });
        }
        finally
        {
            AccessWatch.Stop();
        }
    }
}
