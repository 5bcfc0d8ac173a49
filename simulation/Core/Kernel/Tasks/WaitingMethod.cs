using System.Reflection;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>An async method that is suspended at an await, or the work of a <c>Task.Run</c> that has not begun.</summary>
/// <param name="Task">The task of the method.</param>
/// <param name="Owner">The simulated task that has started it.</param>
/// <param name="Method">The method, or the <c>MoveNext</c> of its state machine.</param>
/// <param name="AwaitNumber">The state of the state machine; null for work that has not begun.</param>
internal sealed record WaitingMethod(Task Task, SimulatedTask Owner, MethodBase Method, int? AwaitNumber)
{
    /// <summary>The type and the name of the method, as in its source.</summary>
    public string Name => $"{CallSites.NameOf(Method).Replace('-', '.')}{NestedFunction}";

    /// <summary>The file and the line; null without symbols.</summary>
    public string? Place => (AwaitNumber is { } number ? SourceLines.OfAwait(Method, number) : SourceLines.Of(Method, 0))?.ToString();

    // The compiler names a local function like <Outer>g__Inner|1_0, a lambda like <Outer>b__0, and their state machines after that.
    private string NestedFunction => $"{Method.DeclaringType!.Name}{Method.Name}" switch
    {
        var name when name.Split(">g__") is [_, .., var rest] => $".{rest.Split('|')[0]}",
        var name => name.Contains(">b__", StringComparison.Ordinal) ? " (a lambda in it)" : string.Empty,
    };

    /// <summary>Returns null if the task does not wait, or if its code is that of .NET or of the simulator.</summary>
    public static WaitingMethod? Of(Task task, SimulatedTask owner)
    {
        if (task.IsCompleted)
        {
            return null;
        }

        if (TaskInternals.StateMachineOf(task) is { } machine)
        {
            return IsOfUser(machine.GetType()) && TaskInternals.AwaitNumberOf(machine) is { } number
                ? new WaitingMethod(task, owner, MoveNextOf(machine), number) : null;
        }

        return task.Status == TaskStatus.WaitingToRun && TaskInternals.DelegateOf(task)?.Method is { } body && IsOfUser(body.DeclaringType)
            ? new WaitingMethod(task, owner, body, AwaitNumber: null) : null;
    }

    public static MethodInfo MoveNextOf(object stateMachine) =>
        stateMachine.GetType().GetMethod("MoveNext", BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)!;

    public override string ToString()
    {
        string place = Place is { } line ? $" at {line}" : string.Empty;
        return AwaitNumber is null
            ? $"Task.Run of {Name}{place}, which has not begun (started by {Owner.Path})"
            : $"async method {Name}, which waits{place} (started by {Owner.Path})";
    }

    private static bool IsOfUser(Type? type) =>
        CallSites.IsOwn(type) && !type!.FullName!.StartsWith("Microsoft.", StringComparison.Ordinal);
}
