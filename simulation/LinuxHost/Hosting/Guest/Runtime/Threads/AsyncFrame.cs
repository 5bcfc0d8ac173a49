// The compiler turns an async method into a state machine, or leaves it to the runtime: see RuntimeAsyncFrame. A method of the user's own
// code is alone in its task either way, and is the MoveNext of a nested type: see AsyncStubs.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>One call of an async method that has been suspended.</summary>
/// <param name="Method">The method, or the <c>MoveNext</c> of its state machine.</param>
/// <param name="State">The state machine or the continuation.</param>
/// <param name="Address">The machine code of the await; 0 for a state machine.</param>
internal sealed unsafe record AsyncFrame(MethodBase Method, object State, nint Address = 0)
{
    public const string StateField = "<>1__state";

    /// <summary>In the name of a type, the compiler writes <c>.ctor</c> as <c>-ctor</c>.</summary>
    public string Name => CallSites.NameOf(Method).Replace('-', '.');

    public Type Type => Method.DeclaringType!;

    /// <summary>An iterator that its consumer has abandoned is suspended with a negative state.</summary>
    public bool IsAwaiting => Address != 0 || Members.Read(State, StateField) is >= 0;

    public static bool IsRuntimeTask(Type? type) => RuntimeAsyncFrame.IsTask(type);

    /// <summary>Whether an exception that leaves this frame of a stack is stored in the task of an async method.</summary>
    public static bool FailsTask(MethodBase method) =>
        method.Name == "MoveNext" || method.MethodImplementationFlags.HasFlag(MethodImplAttributes.Async)
        || IsRuntimeTask(method.DeclaringType);

    /// <summary>Returns the methods in a task, a pooled box or an async iterator, innermost first; none for other objects.</summary>
    public static List<AsyncFrame> In(object? holder)
    {
        if (MachineOf(holder) is { } machine)
        {
            return machine.GetType().GetMethod("MoveNext", Members.OfInstance) is { } moveNext ? [new(moveNext, machine)] : [];
        }

        return Of(RuntimeAsyncFrame.In(holder));
    }

    /// <summary>Returns the methods that await the running runtime-async method in its own task, innermost first.</summary>
    public static List<AsyncFrame> CallersOfResumed() => Of(RuntimeAsyncFrame.From(RuntimeAsyncContinuations.Callers));

    /// <summary>
    /// Returns the type that contains the code of an async method. Call it while its task is constructed. If several methods share
    /// the task, it belongs to the outermost one. Null if only helpers of the runtime are suspended.
    /// </summary>
    public static Type? TypeOfNew(Task task) => IsRuntimeTask(task.GetType())
        ? Caller.Unsimulated(static () => Suspending().LastOrDefault()?.Type)
        : task.GetType().GenericTypeArguments[^1];

    /// <summary>
    /// Returns the current stack with source lines. If the work that is being constructed is the task of a runtime-async method, that
    /// method has already left the real stack, and is added.
    /// </summary>
    public static StackTrace StackOfNew(object? work) => Caller.Unsimulated(() =>
    {
        IEnumerable<AsyncFrame> suspended = IsRuntimeTask(work?.GetType()) ? Suspending() : [];
        StackFrame[] running = new StackTrace(fNeedFileInfo: true).GetFrames();
        return new StackTrace(suspended.Select(static frame => frame.Locate()).OfType<StackFrame>().Concat(running));
    });

    /// <summary>Returns what the innermost method in a holder waits for; null if that is unknown.</summary>
    public static object? AwaitedIn(object? holder)
    {
        object? awaited = MachineOf(holder) is { } machine ? TaskInternals.AwaitedBy(machine) : RuntimeAsyncFrame.AwaitedIn(holder);

        // Task.WaitAsync and ValueTask.AsTask.
        while (awaited is Task && (Members.Read(awaited, "_task") ?? Members.Read(awaited, "_source")) is { } wrapped)
        {
            awaited = wrapped;
        }

        return awaited;
    }

    /// <summary>Returns the value of a variable or parameter that has the type with this full name, or null.</summary>
    public object? Variable(string type) =>
        (Address != 0 ? RuntimeAsyncFrame.VariablesIn(State) : References.PartsOf(State)).FirstOrDefault(value => Members.Is(value, type));

    /// <summary>Finds the source line of <see cref="Address"/>, as the runtime does for the stack trace of an exception.</summary>
    public StackFrame? Locate() => RuntimeAsyncFrame.Locate(Address);

    private static List<AsyncFrame> Suspending() => Of(RuntimeAsyncFrame.From(RuntimeAsyncContinuations.Suspending));

    private static List<AsyncFrame> Of(List<RuntimeAsyncFrame> frames) =>
        frames.ConvertAll(static frame => new AsyncFrame(frame.Method, frame.State, frame.Address));

    private static object? MachineOf(object? holder) => holder as IAsyncStateMachine ?? TaskInternals.StateMachineOf(holder);
}
