using SimGraph.Coyote.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote.Engine;

/// <summary>Finds the exceptions of the tasks that a test has never awaited. Coyote itself does not look at them.</summary>
internal static class ForgottenTasks
{
    /// <summary>Describes an exception that nothing has observed, or returns null.</summary>
    /// <param name="tasks">The tasks of a schedule in which nothing can run any more.</param>
    internal static string? ProblemOf(Task[] tasks) =>
        tasks.Where(IsUnobserved)
            .Select(static task => $"Nothing awaits a task that has failed. {FailureText.Of(task.Exception!.InnerException!)}")
            .Min(StringComparer.Ordinal);

    // .NET tells this only when the task is collected.
    private static bool IsUnobserved(Task task) => task.IsFaulted
        && ValueOf(ValueOf(ValueOf(task, "m_contingentProperties"), "m_exceptionsHolder"), "m_isHandled") is false;

    private static object ValueOf(object owner, string field) => RuntimeMembers.Field(owner.GetType(), field).GetValue(owner)!;
}
