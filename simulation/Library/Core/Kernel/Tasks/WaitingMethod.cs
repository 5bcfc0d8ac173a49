using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>An async method that is suspended, or the work of <c>Task.Run</c> or <c>ContinueWith</c> that has not begun.</summary>
/// <param name="Task">The task of the method.</param>
/// <param name="Owner">The simulated task that has started it; null under Coyote.</param>
/// <param name="Method">The method, or the <c>MoveNext</c> of its state machine.</param>
/// <param name="FindLine">Finds the line at which it waits; null without symbols.</param>
internal sealed record WaitingMethod(Task Task, SimulatedTask? Owner, MethodBase Method, Func<SourceLines.Line?> FindLine)
{
    /// <summary>The call that has created work which has not begun; null for an async method.</summary>
    private string? Creator { get; init; }

    /// <summary>The type and the name of the method, as in its source.</summary>
    public string Name => NameOf(Method);

    public static string NameOf(MethodBase method) => $"{CallSites.NameOf(method).Replace('-', '.')}{NestedFunctionOf(method)}";

    /// <summary>Returns null if the task does not wait, or if its code is that of the simulator, or by default of .NET.</summary>
    public static WaitingMethod? Of(Task task, SimulatedTask? owner, bool includesDotNet = false) => task switch
    {
        { IsCompleted: true } => null,
        _ when TaskInternals.StateMachineOf(task) is { } machine =>
            IsListed(machine.GetType(), includesDotNet) ? OfStateMachine(task, owner, machine) : null,
        _ when RuntimeAsyncFrame.IsTask(task.GetType()) => OfRuntimeTask(task, owner, includesDotNet),
        { Status: TaskStatus.WaitingToRun or TaskStatus.WaitingForActivation }
            when TaskInternals.DelegateOf(task)?.Method is { } body && IsListed(body.DeclaringType, includesDotNet)
                && !IsMereObserver(task, owner) =>
            new WaitingMethod(task, owner, body, () => SourceLines.Of(body, 0))
            {
                Creator = task.Status == TaskStatus.WaitingToRun ? "Task.Run" : "ContinueWith",
            },
        _ => null,
    };

    public static MethodInfo MoveNextOf(object stateMachine)
    {
        InterfaceMapping map = stateMachine.GetType().GetInterfaceMap(typeof(IAsyncStateMachine));
        return map.TargetMethods[Array.FindIndex(map.InterfaceMethods, static one => one.Name == nameof(IAsyncStateMachine.MoveNext))];
    }

    public override string ToString()
    {
        string place = FindLine() is { } line ? $" at {line}" : string.Empty;
        string starter = Owner is null ? string.Empty : $" (started by {Owner.Path})";
        return Creator is null ? $"async method {Name}, which waits{place}{starter}"
            : $"{Creator} of {Name}{place}, which has not begun{starter}";
    }

    private static bool IsListed(Type? type, bool includesDotNet) =>
        CallSites.IsOwn(type) || (includesDotNet && type is not null && DotNetCode.Includes(type.Assembly));

    // The compiler names a local function like <Outer>g__Inner|1_0, a lambda like <Outer>b__0, and their state machines after that.
    private static string NestedFunctionOf(MethodBase method) => $"{method.DeclaringType!.Name}{method.Name}" switch
    {
        var name when name.Split(">g__") is [_, .., var rest] => $".{rest.Split('|')[0]}",
        var name => name.Contains(">b__", StringComparison.Ordinal) ? " (a lambda in it)" : string.Empty,
    };

    // Only the state machines of C# show whether they wait, and where. One of another language counts as waiting, at its first line.
    private static WaitingMethod? OfStateMachine(Task task, SimulatedTask? owner, object machine)
    {
        if (TaskInternals.IsRunning(machine))
        {
            return null;
        }

        MethodInfo method = MoveNextOf(machine);
        int? number = TaskInternals.AwaitNumberOf(machine);
        return new WaitingMethod(task, owner, method, () => number is { } at ? SourceLines.OfAwait(method, at) : SourceLines.Of(method, 0));
    }

    // A continuation adds nothing to a method that is reported itself. One with OnlyOnFaulted only keeps an exception from being lost.
    private static bool IsMereObserver(Task continuation, SimulatedTask? owner) =>
        RuntimeMembers.Read(continuation, "m_antecedent") is Task { IsCompleted: false } antecedent
        && (Of(antecedent, owner) is not null || Array.Exists(
            TaskInternals.ContinuationsOf(antecedent),
            link => RuntimeMembers.Read(link, "m_task") == continuation
                && RuntimeMembers.Read(link, "m_options") is TaskContinuationOptions options
                && options.HasFlag(TaskContinuationOptions.OnlyOnFaulted)));

    private static WaitingMethod? OfRuntimeTask(Task task, SimulatedTask? owner, bool includesDotNet) =>
        RuntimeAsyncFrame.In(task).OrderBy(static frame => !CallSites.IsOwn(frame.Method.DeclaringType))
            .FirstOrDefault(frame => IsListed(frame.Method.DeclaringType, includesDotNet)) is { } own
            ? new WaitingMethod(task, owner, own.Method, own.FindLine) : null;
}
