using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// Patches threading methods of System.Private.CoreLib to call the simulator, while it is active, instead of the runtime.
/// </summary>
internal sealed class ThreadingStubs(ModuleDefinition core, HookType hook)
{
    /// <summary>The field that each timer gains, in which the simulator notes how it was set.</summary>
    public const string TimerStartField = "_simulatorStart";

    private static readonly ThreadingMethod ProcessorNumber = new(default, "System.Threading.Thread", "GetCurrentProcessorId", null);
    private static readonly ThreadingMethod Finalizers = new(default, "System.GC", "RunFinalizers", null);
    private static readonly ThreadingMethod WaitOne = new(default, "System.Threading.WaitHandle", "WaitOne", null, "Int32");

    private static readonly ThreadingMethod SignalAndWait =
        new(default, "System.Threading.WaitHandle", "SignalAndWait", null, "WaitHandle", "WaitHandle", "Int32");

    /// <summary>Patches all methods. If this version of the framework lacks any, patches none and returns the missing ones.</summary>
    public IReadOnlyList<ThreadingMethod> Apply()
    {
        ThreadingMethod[] all = [.. ThreadingMethod.All, ProcessorNumber, Finalizers, WaitOne, SignalAndWait];
        ThreadingMethod[] missing = [.. all.Where(method => method.Find(core) is null)];
        if (missing.Length > 0)
        {
            return missing;
        }

        foreach (ThreadingMethod patch in ThreadingMethod.All)
        {
            MethodDefinition method = patch.Find(core)!;
            if (patch.Call == ThreadCall.ProcessorCount)
            {
                KeepForCoreLibrary(method);
            }

            if (patch.Call is ThreadCall.GetMinThreads or ThreadCall.GetMaxThreads or ThreadCall.GetAvailableThreads)
            {
                AskForResults(method, patch);
                continue;
            }

            AskFirst(method, patch);
            if (patch.Call == ThreadCall.Begin)
            {
                AskLast(method, patch with { Call = ThreadCall.End });
            }
        }

        // The processor selects a timer queue, among other things.
        InsertFirst(ProcessorNumber.Find(core)!, il =>
        [
            il.Create(OpCodes.Ldsfld, hook[HookType.Processor]),
            il.Create(OpCodes.Ldc_I4_0),
            il.Create(OpCodes.Ldelem_I4),
            il.Create(OpCodes.Ret),
        ]);

        // Garbage collections happen at unpredictable times, so the runtime runs no finalizers.
        InsertFirst(Finalizers.Find(core)!, il => [il.Create(OpCodes.Ldc_I4_0), il.Create(OpCodes.Ret)]);

        core.GetType("System.Threading.TimerQueueTimer").Fields
            .Add(new FieldDefinition(TimerStartField, FieldAttributes.Private, core.TypeSystem.Object));
        SplitSignalAndWait(SignalAndWait.Find(core)!);
        return [];
    }

    /// <summary>Rewrites a call with a nonzero timeout to <c>SignalAndWait(signal, awaited, 0) || awaited.WaitOne(timeout)</c>.</summary>
    private void SplitSignalAndWait(MethodDefinition method)
    {
        Instruction first = method.Body.Instructions[0], end = Instruction.Create(OpCodes.Ret);
        InsertFirst(method, il =>
        [
            il.Create(OpCodes.Ldarg_2), il.Create(OpCodes.Brfalse, first),
            il.Create(OpCodes.Ldarg_0), il.Create(OpCodes.Ldarg_1), il.Create(OpCodes.Ldc_I4_0), il.Create(OpCodes.Call, method),
            il.Create(OpCodes.Dup), il.Create(OpCodes.Brtrue, end), il.Create(OpCodes.Pop),
            il.Create(OpCodes.Ldarg_1), il.Create(OpCodes.Ldarg_2), il.Create(OpCodes.Call, WaitOne.Find(core)!), end,
        ]);
    }

    /// <summary>
    /// Makes callers in the core library use an unpatched copy of a static getter. Their arrays with one element per processor are shared
    /// by all hosted processes, so the count must not change.
    /// </summary>
    private void KeepForCoreLibrary(MethodDefinition getter)
    {
        var copy = new MethodDefinition($"{getter.Name}OfHost", MethodAttributes.Assembly | MethodAttributes.Static, getter.ReturnType);
        foreach (Instruction instruction in getter.Body.Instructions)
        {
            Instruction copied = Instruction.Create(OpCodes.Nop);
            (copied.OpCode, copied.Operand) = (instruction.OpCode, instruction.Operand);
            copy.Body.Instructions.Add(copied);
        }

        getter.DeclaringType.Methods.Add(copy);
        foreach (MethodDefinition caller in core.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            foreach (Instruction call in caller.Body.Instructions.Where(instruction => instruction.Operand == getter))
            {
                call.Operand = copy;
            }
        }
    }

    /// <summary>Calls the simulator once for each <c>out int</c> parameter, with its index. A negative result runs the method.</summary>
    private void AskForResults(MethodDefinition method, ThreadingMethod patch)
    {
        Instruction first = method.Body.Instructions[0];
        InsertFirst(method, il =>
        [
            .. method.Parameters.SelectMany(result => (Instruction[])
            [
                il.Create(OpCodes.Ldarg, result), .. Ask(il, method, patch, il.Create(OpCodes.Ldc_I4, result.Index)),
                il.Create(OpCodes.Stind_I4), il.Create(OpCodes.Ldarg, result), il.Create(OpCodes.Ldind_I4),
                il.Create(OpCodes.Ldc_I4_0), il.Create(OpCodes.Blt, first),
            ]),
            il.Create(OpCodes.Ret),
        ]);
    }

    /// <summary>Calls the simulator on entry. A non-negative result is returned instead of running the method.</summary>
    private void AskFirst(MethodDefinition method, ThreadingMethod patch)
    {
        if (method.ReturnType.MetadataType is not (MetadataType.Void or MetadataType.Boolean or MetadataType.Int32 or MetadataType.Int64)
            && patch.Call != ThreadCall.GetState)
        {
            // An integer result cannot be converted to the return type, so the method only notifies the simulator.
            InsertFirst(method, il => [.. Ask(il, method, patch), il.Create(OpCodes.Pop)]);
            return;
        }

        var answer = new VariableDefinition(core.TypeSystem.Int32);
        method.Body.Variables.Add(answer);
        method.Body.InitLocals = true;
        Instruction first = method.Body.Instructions[0];
        bool returns = method.ReturnType.MetadataType != MetadataType.Void;
        InsertFirst(method, il =>
        [
            .. Ask(il, method, patch),
            il.Create(OpCodes.Stloc, answer),
            il.Create(OpCodes.Ldloc, answer),
            il.Create(OpCodes.Ldc_I4_0),
            il.Create(OpCodes.Blt, first),
            returns ? il.Create(OpCodes.Ldloc, answer) : il.Create(OpCodes.Nop),
            il.Create(method.ReturnType.MetadataType == MetadataType.Int64 ? OpCodes.Conv_I8 : OpCodes.Nop),
            il.Create(OpCodes.Ret),
        ]);
    }

    /// <summary>
    /// Calls the simulator before each return. The call overwrites the return instruction, so jumps to it make the call too.
    /// </summary>
    private void AskLast(MethodDefinition method, ThreadingMethod patch)
    {
        method.Body.SimplifyMacros();
        ILProcessor il = method.Body.GetILProcessor();
        foreach (Instruction end in method.Body.Instructions.Where(instruction => instruction.OpCode == OpCodes.Ret).ToArray())
        {
            end.OpCode = OpCodes.Ldsfld;
            end.Operand = hook[HookType.IsActive];
            Instruction last = end;
            Instruction ret = il.Create(OpCodes.Ret);
            Instruction[] epilogue = [il.Create(OpCodes.Brfalse, ret), .. Ask(il, method, patch), il.Create(OpCodes.Pop), ret];
            foreach (Instruction next in epilogue)
            {
                il.InsertAfter(last, next);
                last = next;
            }
        }

        method.Body.OptimizeMacros();
    }

    /// <summary>Inserts a prologue that runs only while the simulator is active.</summary>
    private void InsertFirst(MethodDefinition method, Func<ILProcessor, IEnumerable<Instruction>> instructions)
    {
        method.Body.SimplifyMacros();
        ILProcessor il = method.Body.GetILProcessor();
        Instruction first = method.Body.Instructions[0];
        Instruction[] isActive = [il.Create(OpCodes.Ldsfld, hook[HookType.IsActive]), il.Create(OpCodes.Brfalse, first)];
        foreach (Instruction next in isActive.Concat(instructions(il)))
        {
            il.InsertBefore(first, next);
        }

        method.Body.OptimizeMacros();
    }

    /// <summary>Adds the argument <c>waitAll</c>, if there is one, to the number of the call, and loads the span as an array.</summary>
    private static Instruction[] LoadHandles(ILProcessor il, MethodDefinition method)
    {
        ParameterDefinition span = method.Parameters[0];
        MethodDefinition copy = span.ParameterType.Resolve().Methods.Single(static one => one.Name == "ToArray");
        return
        [
            il.Create(method.Parameters[1].ParameterType.MetadataType == MetadataType.Boolean ? OpCodes.Ldarg_1 : OpCodes.Ldc_I4_0),
            il.Create(OpCodes.Add),
            il.Create(OpCodes.Ldarga, span),
            il.Create(OpCodes.Call, new MethodReference(copy.Name, copy.ReturnType, span.ParameterType) { HasThis = true }),
        ];
    }

    /// <summary>Emits the call to the simulator, which leaves its result on the stack.</summary>
    private IEnumerable<Instruction> Ask(ILProcessor il, MethodDefinition method, ThreadingMethod patch, Instruction? loadNumber = null)
    {
        var site = new CallSite(core.TypeSystem.Int32);
        site.Parameters.Add(new ParameterDefinition(core.TypeSystem.Int32));
        site.Parameters.Add(new ParameterDefinition(core.TypeSystem.Object));
        site.Parameters.Add(new ParameterDefinition(core.TypeSystem.Int32));
        ParameterDefinition? number = method.Parameters.FirstOrDefault(
            parameter => parameter.ParameterType.MetadataType is MetadataType.Int32 or MetadataType.UInt32)
            ?? (patch.Call == ThreadCall.QueueWork ? method.Parameters.ElementAtOrDefault(1) : null);
        bool boxes = patch.Call is ThreadCall.SetMinThreads or ThreadCall.SetMaxThreads;
        OpCode load = patch.Argument switch { null => OpCodes.Ldnull, 0 => OpCodes.Ldarg_0, _ => OpCodes.Ldarg_1 };
        return
        [
            il.Create(OpCodes.Ldc_I4, (int)patch.Call),
            .. patch.Call == ThreadCall.WaitAny ? LoadHandles(il, method) : [il.Create(load)],
            .. boxes ? [il.Create(OpCodes.Box, core.TypeSystem.Int32)] : Array.Empty<Instruction>(),
            loadNumber ?? (number is null ? il.Create(OpCodes.Ldc_I4_M1) : il.Create(OpCodes.Ldarg, number)),
            il.Create(OpCodes.Ldsfld, hook[HookType.Threading]),
            il.Create(OpCodes.Calli, site),
        ];
    }
}
