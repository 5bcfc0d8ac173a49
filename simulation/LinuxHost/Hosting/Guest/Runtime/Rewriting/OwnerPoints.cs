using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator when the methods of objects that can be stopped begin and end, so that their work has an owner.</summary>
internal sealed class OwnerPoints(ModuleDefinition module, HookType hook)
{
    public static bool IsOfHost(string path) => Path.GetFileNameWithoutExtension(path) is var name
        && (name == HostHooks.Host.Assembly || name == HostHooks.BackgroundService.Assembly || name == WebHooks.Pipeline.Assembly);

    /// <summary>Call it after <see cref="AsyncStubs"/>, and invoke the result after the other points have been inserted.</summary>
    public Action PlanProgram()
    {
        TypeDefinition[] classes =
            [.. module.GetTypes().Where(static type => type is { IsClass: true, IsValueType: false, Name: not ['<', ..] })];
        ILookup<bool, TypeDefinition> byStop = classes.Where(static type => !CodeFacts.IsGenerated(type)).ToLookup(CanBeStopped);
        TypeDefinition[] parts = [.. byStop[false].Where(MayStartWork)];
        MethodDefinition[] entries = [.. byStop[true].SelectMany(EntriesOf).Where(static one => !AsyncStubs.HasAsyncFlag(one))];
        Action[] surroundings = [.. entries.Select(PlanEntry)];
        var activity = new ActivityPoints(hook);
        Action[] marks = [.. byStop[true].Concat(byStop[false]).SelectMany(activity.Plan)];
        return () =>
        {
            Array.ForEach(marks, static mark => mark());
            Array.ForEach(surroundings, static surround => surround());
            Array.ForEach(parts, ShowCreation);
            Array.ForEach([.. classes.SelectMany(static type => type.Methods).Where(QueuesTask)], ShowTask);
        };
    }

    /// <summary>Shows a host, its requests, and the base class of its services. Returns whether the module has one of them.</summary>
    public bool PatchHost()
    {
        MethodDefinition[] entries =
        [
            .. EntriesOf(module.GetType(HostHooks.BackgroundService.Type)),
            .. EntriesOf(module.GetType(HostHooks.Host.Type)).Intersect(HookedMethods.In(module, HostHooks.HostEntries)),
            .. EntriesOf(module.GetType(WebHooks.Pipeline.Type)).Intersect(HookedMethods.In(module, WebHooks.PipelineEntries)),
        ];
        AsyncStubs.Insert(entries);
        Array.ForEach([.. entries.Select(PlanEntry)], static surround => surround());
        return entries is not [];
    }

    // It overrides the method of TaskScheduler. The simulator sees the tasks of the thread pool without help.
    private static bool QueuesTask(MethodDefinition method) =>
        method is { Name: "QueueTask", IsVirtual: true, HasBody: true, Parameters: [{ ParameterType.Name: nameof(Task) }] };

    private static bool IsFactory(MethodDefinition method)
    {
        TypeReference result = method.ReturnType is GenericInstanceType { Name: "Task`1" or "ValueTask`1" } task
            ? task.GenericArguments[0]
            : method.ReturnType;
        return result.GetElementType() == method.DeclaringType
            || method.DeclaringType.Interfaces.Any(one => one.InterfaceType.FullName == result.FullName);
    }

    private static bool CanBeStopped(TypeDefinition type)
    {
        try
        {
            return type.Methods.Any(StopMethods.IsStop) || (type.BaseType?.Resolve() is { } parent && CanBeStopped(parent));
        }
        catch (AssemblyResolutionException)
        {
            // An optional dependency that is missing: the type cannot be loaded.
            return false;
        }
    }

    private static bool MayStartWork(TypeDefinition type) => !(type.IsAbstract && type.IsSealed)
        && (type.NestedTypes.Any(static nested => nested.Name.StartsWith('<')) || type.Methods.Any(static one => Has(one, Code.Ldftn)));

    private static bool Has(MethodDefinition method, params Code[] codes) =>
        method.HasBody && method.Body.Instructions.Any(one => codes.Contains(one.OpCode.Code));

    private static IEnumerable<MethodDefinition> EntriesOf(TypeDefinition? type) =>
        from method in type?.Methods ?? []
        where method is { HasBody: true, IsGetter: false, Name: not CollectorStubs.Finalizer }
        where !method.IsStatic || method.IsConstructor || IsFactory(method)
        where !Has(method, Code.Tail, Code.Jmp)
        where StopMethods.IsStop(method) || method.ReturnType.Name == nameof(Task) || Has(method, Code.Call, Code.Callvirt, Code.Newobj)
        select method;

    private static Instruction[] AsObject(VariableDefinition? result) => result?.VariableType switch
    {
        { IsValueType: true, Name: "ValueTask" or "ValueTask`1" } task =>
            [Instruction.Create(OpCodes.Ldloc, result), Instruction.Create(OpCodes.Box, task)],
        { IsValueType: false, MetadataType: MetadataType.Class or MetadataType.GenericInstance } =>
            [Instruction.Create(OpCodes.Ldloc, result)],
        _ => [Instruction.Create(OpCodes.Ldnull)],
    };

    private static Instruction[] AsObject(ParameterDefinition parameter)
    {
        TypeReference type = parameter.ParameterType;
        TypeDefinition? value = type.IsValueType ? StackTypes.Resolve(type.Resolve) : null;
        bool isRefStruct = value?.CustomAttributes.Any(static one => one.AttributeType.Name == nameof(IsByRefLikeAttribute)) == true;
        bool canBeBoxed = !isRefStruct && type is not (ByReferenceType or IModifierType or PointerType or FunctionPointerType);
        return canBeBoxed
            ? [Instruction.Create(OpCodes.Ldarg, parameter), Instruction.Create(OpCodes.Box, type)]
            : [Instruction.Create(OpCodes.Ldarg_0)];
    }

    // The kind of a stop depends on the code of other methods, so it is read before any of them is changed.
    private Action PlanEntry(MethodDefinition method)
    {
        StopKind kind = StopMethods.KindOf(method);
        return () => Surround(method, kind);
    }

    private void ShowTask(MethodDefinition method) => CodeInsertion.InsertFirst(
        method, _ => method.Body.GetILProcessor().Notify(hook, ThreadCall.ScheduleTask, Instruction.Create(OpCodes.Ldarg_1)));

    private void ShowCreation(TypeDefinition type)
    {
        foreach (MethodDefinition method in type.GetConstructors().Where(static one => one is { IsStatic: false, HasBody: true }))
        {
            ILProcessor il = method.Body.GetILProcessor();
            CodeInsertion.InsertFirst(method, _ => il.Notify(hook, ThreadCall.CreatePart, il.Create(OpCodes.Ldarg_0)));
        }
    }

    /// <summary>Puts the body into a try block, whose finally block reports the end.</summary>
    private void Surround(MethodDefinition method, StopKind kind)
    {
        MethodBody body = method.Body;
        body.SimplifyMacros();
        ILProcessor il = body.GetILProcessor();
        bool isVoid = ((method.ReturnType as IModifierType)?.ElementType ?? method.ReturnType).MetadataType == MetadataType.Void;
        VariableDefinition? result = isVoid ? null : new(method.ReturnType);
        Instruction end = result is null ? il.Create(OpCodes.Nop) : il.Create(OpCodes.Ldloc, result);
        if (result is not null)
        {
            body.Variables.Add(result);
        }

        foreach (Instruction exit in body.Instructions.Where(static one => one.OpCode == OpCodes.Ret).ToArray())
        {
            (exit.OpCode, exit.Operand) = (OpCodes.Leave, end);
            Instruction store = result is null ? il.Create(OpCodes.Nop) : il.Create(OpCodes.Stloc, result);
            il.Precede(exit, [store, .. il.Notify(hook, ThreadCall.ReturnResult, AsObject(result))]);
        }

        Instruction[] leave = il.Notify(hook, ThreadCall.LeaveObject, il.Create(OpCodes.Ldnull));
        Array.ForEach([.. leave, il.Create(OpCodes.Endfinally), end, il.Create(OpCodes.Ret)], il.Append);
        foreach (ExceptionHandler inner in body.ExceptionHandlers)
        {
            inner.HandlerEnd ??= leave[0];
        }

        Instruction start = il.Create(OpCodes.Nop);
        body.ExceptionHandlers.Add(
            new(ExceptionHandlerType.Finally) { TryStart = start, TryEnd = leave[0], HandlerStart = leave[0], HandlerEnd = end });
        CodeInsertion.InsertFirst(method, _ => [.. Entry(il, method, kind), start]);
    }

    private Instruction[] Entry(ILProcessor il, MethodDefinition method, StopKind kind) =>
    [
        .. il.Notify(hook, ThreadCall.NameMethod, il.Create(OpCodes.Ldstr, StopMethods.NameOf(method))),
        .. method switch
        {
            { IsStatic: true, IsConstructor: true } => il.Notify(hook, ThreadCall.EnterStatic, il.Create(OpCodes.Ldnull)),
            { IsStatic: true } => il.Notify(hook, ThreadCall.EnterStatic, il.Create(OpCodes.Ldstr, method.DeclaringType.Name)),
            _ when method.DeclaringType.FullName == WebHooks.Pipeline.Type =>
                il.Notify(hook, ThreadCall.EnterPipeline, il.Create(OpCodes.Ldarg_0)),
            _ when kind == StopKind.None => il.Notify(hook, ThreadCall.EnterObject, il.Create(OpCodes.Ldarg_0)),
            _ => EntryOfStop(il, method, kind),
        },
    ];

    private Instruction[] EntryOfStop(ILProcessor il, MethodDefinition method, StopKind kind) =>
    [
        .. il.Notify(hook, ThreadCall.EnterStop, il.Create(OpCodes.Ldarg_0)),
        .. kind == StopKind.MayOnlySignal ? il.Notify(hook, ThreadCall.MayOnlySignal, il.Create(OpCodes.Ldnull)) : [],
        .. il.Notify(hook, ThreadCall.PassArguments, il.NewArray([.. method.Parameters.Select(AsObject)])),
    ];
}
