using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>A task, a thread or a timer of the user's code.</summary>
/// <param name="handle">The <see cref="Task"/>, the <see cref="HostedThread"/> or the runtime's timer.</param>
/// <param name="code">The type of an async method, the method of a task, or the method that has created a thread or a timer.</param>
/// <param name="call">The call in which it has started.</param>
internal sealed class StartedWork(object handle, MemberInfo code, OwnerCall call)
{
    private bool? _isOfSingleton;

    public object Handle => handle;

    public MemberInfo Code => code;

    public OwnerCall Call => call;

    public TimeSpan At { get; init; }

    /// <summary>The stack of its start; null unless the run collects stacks for a report.</summary>
    public StackTrace? Stack { get; init; }

    public bool IsTimer => handle is not (Task or HostedThread);

    /// <summary>Uses reflection, so a thread of the program must read it inside <c>Caller.Unsimulated</c>.</summary>
    public bool IsAlive => handle switch
    {
        Task task => !task.IsCompleted && AsyncFrame.In(task) is not [{ State: IAsyncDisposable, IsAwaiting: false }],
        HostedThread thread => !thread.HasEnded,
        _ => Members.Read(handle, "_dueTime") is not uint.MaxValue,
    };

    public string Name
    {
        get
        {
            // With runtime-async, MoveNext is static: see AsyncStubs.
            MethodBase method = code as MethodBase ?? ((Type)code).GetMethod("MoveNext", Members.OfInstance | BindingFlags.Static)!;
            return NameOf(method, IsTimer ? "timer" : handle is HostedThread ? "thread" : "task");
        }
    }

    public bool IsOfSingleton => _isOfSingleton ??= Caller.Unsimulated(() => KeepsInstance(Class));

    /// <summary>The call of a host that must end it. Null if the stop of a nearer owner was responsible.</summary>
    public OwnerCall? HostCall => call.Origin is var origin && origin?.Owner is { WasStopped: true } owner && owner.HasCodeOf(this)
        ? null
        : origin?.HostCall;

    public string ClassName => NameOf(Class);

    private Type Class { get; } = ClassOf(code as Type ?? code.DeclaringType!);

    public static string NameOf(Type type) => type.Name.Split('`')[0];

    /// <summary>Whether a class keeps an instance for the whole process.</summary>
    public static bool KeepsInstance(Type type) =>
        type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic).Any(one => one.FieldType == type);

    /// <summary>Returns a name such as <c>Poller.PollAsync</c> or "a timer of Heartbeat".</summary>
    /// <param name="method">The code of a task, or the method that has created a timer or a thread.</param>
    /// <param name="kind">"task", "timer" or "thread".</param>
    public static string NameOf(MethodBase method, string kind)
    {
        string name = CallSites.NameOf(method).Split('.', '-')[^1];
        string type = NameOf(ClassOf(method.DeclaringType!));
        bool isLambda = $"{method.DeclaringType!.Name}{method.Name}".Contains(">b__", StringComparison.Ordinal);
        if (name == "ctor")
        {
            return $"a {kind} of {type}";
        }

        return kind == "task" && !isLambda ? $"{type}.{name}" : $"a {kind} of {type}.{name}";
    }

    /// <summary>Ignores the arguments of generic types.</summary>
    public static bool Inherits(Type? type, Type parent) =>
        type is not null && ((type.Module, type.MetadataToken) == (parent.Module, parent.MetadataToken) || Inherits(type.BaseType, parent));

    /// <summary>Whether a method of a stack is the code of this task.</summary>
    public bool Runs(MethodBase method) =>
        handle is Task && (method.HasSameMetadataDefinitionAs(code) || method.DeclaringType?.HasSameMetadataDefinitionAs(code) == true);

    public bool IsCodeOf(Type? type) => Inherits(type, Class);

    /// <summary>Whether it is a function of a static class, which works for its caller.</summary>
    public bool IsFunction() => Class is { IsAbstract: true, IsSealed: true };

    /// <summary>Whether the user's code awaits it outside the work of its owner, as it does with a task that it has received.</summary>
    public bool IsAwaitedOutside(IReadOnlyList<StartedWork> work, OwnCode own) =>
        handle is Task task && AsyncStack.ContinuationsOf(task).Any(next =>
            !work.Any(one => one.Handle == next) && AsyncFrame.In(next).Exists(frame => own.Contains(frame.Type)));

    public bool IsAwaitedByAny(IReadOnlyList<StartedWork> others) =>
        handle is Task task && AsyncStack.ContinuationsOf(task).Any(next => others.Any(other => other.Handle == next));

    public static Type ClassOf(Type type) => type is { Name: ['<', ..], DeclaringType: { } outer } ? ClassOf(outer) : type;
}
