using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Coyote.Hooks;

namespace SimGraph.Coyote.Engine;

/// <summary>Finds the work that a test has started and never awaited. Coyote itself ends a schedule without looking at it.</summary>
internal static class ForgottenTasks
{
    /// <summary>Describes an exception that nothing has observed, or else an async method that still waits. Or returns null.</summary>
    /// <param name="tasks">The tasks of a schedule in which nothing can run any more.</param>
    internal static string? ProblemOf(Task[] tasks) =>
        tasks.Where(IsUnobserved).Select(static task => $"Nothing awaits a task that has failed. {task.Exception!.InnerException}")
            .Min(StringComparer.Ordinal)
        ?? tasks.Where(static task => !task.IsCompleted).Select(MethodOf).OfType<string>()
            .Select(static method => $"The async method {method} still waits at the end of the test. Stop it, and await it.")
            .Min(StringComparer.Ordinal);

    // .NET tells this only when the task is collected.
    private static bool IsUnobserved(Task task) => task.IsFaulted
        && ValueOf(ValueOf(ValueOf(task, "m_contingentProperties", typeof(Task)), "m_exceptionsHolder"), "m_isHandled") is false;

    private static object ValueOf(object owner, string field, Type? type = null) =>
        (type ?? owner.GetType()).GetField(field, BindingFlags.NonPublic | BindingFlags.Instance)?.GetValue(owner)
        ?? throw new MissingFieldException((type ?? owner.GetType()).FullName, field);

    // The task of an async method has the state machine as its last type argument. That has a name such as <ReadAsync>d__4.
    private static string? MethodOf(Task task)
    {
        if (task.GetType().GenericTypeArguments is not [_, Type machine] || !machine.IsAssignableTo(typeof(IAsyncStateMachine))
            || machine.Assembly == typeof(ForgottenTasks).Assembly)
        {
            return null;
        }

        Type owner = machine;
        while (owner is { Name: ['<', ..], DeclaringType: { } outer })
        {
            owner = outer;
        }

        string place = StepLog.LastAwaitOf(machine) is { } line ? $" (last await at {line})" : string.Empty;
        return $"{owner.Name}.{machine.Name.TrimStart('<').Split('>')[0]}{place}";
    }
}
