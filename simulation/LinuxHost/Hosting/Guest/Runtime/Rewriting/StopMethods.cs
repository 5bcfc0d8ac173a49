// An argument selects a part of the work if the stop uses it as the key of a collection, compares it with something other than a constant,
// or stops it. A key is not recognized if the stop transforms it first, or if it is an enum or a handle. The doubt selected-part then
// applies, but only if the object has several tasks of one method. Any property of type Task, even one such as Ready, counts as a way to
// wait for the work. A method that waits for an event does not.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Accesses;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Recognizes the stops of a class by their names, and reads from their code what they promise.</summary>
internal static class StopMethods
{
    // A stop often leaves its work to a method such as Dispose(true), which calls a further one.
    private const int CallDepthMax = 3;

    /// <summary>Returns the name without the interface of an explicit implementation.</summary>
    public static string NameOf(MethodDefinition method) => method.IsConstructor ? method.Name : method.Name.Split('.')[^1];

    public static bool IsNameOfStop(string name) =>
        name.Replace("Async", null, StringComparison.Ordinal) is "Dispose" or "Stop" or "Shutdown" or "Close";

    /// <summary>A method such as <c>Stop(jobId)</c> is no stop, because it ends only what its argument selects.</summary>
    public static bool IsStop(MethodDefinition method) => IsVisible(method) && !method.HasGenericParameters && IsNameOfStop(NameOf(method))
        && !UsesOf(method, method.Parameters.Where(MayBeKey)).HasFlag(ArgumentUse.Selects);

    public static StopKind KindOf(MethodDefinition method)
    {
        if (!IsStop(method))
        {
            return StopKind.None;
        }

        if (!Waits(method, depth: 0))
        {
            return MethodsOf(method.DeclaringType).Any(WaitsForWork) ? StopKind.MayOnlySignal : StopKind.Stop;
        }

        // An argument may decide whether it waits, as in Shutdown(waitForJobs).
        ArgumentUse uses = UsesOf(method, method.Parameters.Where(static one => !IsLimit(one)));
        return uses.HasFlag(ArgumentUse.Branches) ? StopKind.MayOnlySignal : StopKind.Stop;
    }

    public static bool IsWait(MethodReference called)
    {
        bool isOfThreading = called.DeclaringType.Namespace.StartsWith("System.Threading", StringComparison.Ordinal);
        bool blocks = called.Name.StartsWith("Wait", StringComparison.Ordinal)
            || called.Name is "Join" or "Sleep" or "SpinUntil" or "get_Result";
        return called.Name == "GetAwaiter" || (isOfThreading && blocks);
    }

    private static bool IsVisible(MethodDefinition method) =>
        !method.IsStatic && (method.IsPublic || method.IsAssembly || method.HasOverrides);

    private static bool IsLimit(ParameterDefinition parameter)
    {
        TypeReference type = parameter.ParameterType is GenericInstanceType { Name: "Nullable`1" } nullable
            ? nullable.GenericArguments[0]
            : parameter.ParameterType;
        return type.Name is nameof(CancellationToken) or nameof(TimeSpan);
    }

    private static bool MayBeKey(ParameterDefinition parameter) => !IsLimit(parameter)
        && parameter.ParameterType.MetadataType != MetadataType.Boolean
        && StackTypes.Resolve(parameter.ParameterType.Resolve) is not { IsEnum: true };

    private static ArgumentUse UsesOf(MethodDefinition method, IEnumerable<ParameterDefinition> parameters) =>
        parameters.Aggregate(ArgumentUse.None, (all, parameter) => all | ArgumentUses.Of(method, parameter));

    private static IEnumerable<MethodDefinition> MethodsOf(TypeDefinition type) =>
        type.BaseType is { } parent && StackTypes.Resolve(parent.Resolve) is { } known
            ? type.Methods.Concat(MethodsOf(known))
            : type.Methods;

    private static bool WaitsForWork(MethodDefinition method) => OffersWork(method) || (IsStop(method) && Waits(method, depth: 0));

    // It is a property such as Completion, or a method such as Join, which waits for work that it does not start.
    private static bool OffersWork(MethodDefinition method)
    {
        if (!IsVisible(method) || !method.HasBody || method.IsConstructor || IsStop(method))
        {
            return false;
        }

        if (method.IsGetter)
        {
            return method.ReturnType.Name == nameof(Task);
        }

        Instruction[] code = [.. MethodCode.Of(method)];
        Instruction[] uses = Array.FindAll(code, static one => one.Operand is FieldReference field && HoldsWork(field));
        bool joinsThread = Array.Exists(code, static one => one.Operand is MethodReference { DeclaringType.Name: "Thread", Name: "Join" });
        bool onlyReadsWork = (uses is not [] || joinsThread) && Array.TrueForAll(uses, static use => use.OpCode.Code == Code.Ldfld);
        return onlyReadsWork && method.Parameters.All(IsLimit) && Waits(method, depth: 0);
    }

    private static bool HoldsWork(FieldReference field) =>
        !field.DeclaringType.Name.StartsWith('<') && field.FieldType.Name is nameof(Task) or nameof(Thread) or nameof(TaskCompletionSource);

    private static bool Waits(MethodDefinition method, int depth) => MethodCode.Of(method).Any(instruction => instruction.Operand switch
    {
        // A method may return the task of its loop without awaiting it.
        FieldReference field => instruction.OpCode.Code == Code.Ldfld && HoldsWork(field) && IsAwaitable(method.ReturnType),
        MethodReference called when IsWait(called) || AsyncStubs.IsAwaitOfTask(instruction) => !AwaitsNoWork(instruction),
        MethodReference called when instruction.OpCode.FlowControl == FlowControl.Call => MethodCode.OwnCallee(method, called) is { } callee
            ? depth < CallDepthMax && Waits(callee, depth + 1)
            : IsAwaitable(called.ReturnType) && !ReturnsNoWork(called) && called.Name != "get_Task",
        _ => false,
    });

    // Such a task is complete, or ends as soon as the signal has been given.
    private static bool ReturnsNoWork(MethodReference called) =>
        called.DeclaringType.Name == nameof(CancellationTokenSource) || called.Name is "get_CompletedTask" or "FromResult";

    private static bool AwaitsNoWork(Instruction wait)
    {
        Instruction? source = wait.Previous;
        while (source is { Operand: not MemberReference or MethodReference { Name: nameof(Task.ConfigureAwait) } })
        {
            source = source.Previous;
        }

        return source?.Operand is MethodReference called && IsAwaitable(called.ReturnType) && ReturnsNoWork(called);
    }

    private static bool IsAwaitable(TypeReference type) => type.Namespace == typeof(Task).Namespace;
}
