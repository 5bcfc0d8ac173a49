using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Interception.Native;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets a module report its native memory and its GC handles. A detour could not tell those from the ones of .NET.</summary>
internal sealed class AllocationPoints(HookBridge bridge)
{
    private const string Space = "System.Runtime.InteropServices";

    public void Insert(MethodDefinition method)
    {
        Instruction[] calls = [.. method.Body.Instructions.Where(static one => one.OpCode.Code is Code.Call or Code.Newobj
            && one.Operand is MethodReference called && (KindOf(called) is not null || Frees(called)))];
        if (calls is [])
        {
            return;
        }

        method.Body.SimplifyMacros();
        foreach (Instruction call in calls)
        {
            // Nothing may follow a call with the prefix "tail".
            var called = (MethodReference)call.Operand;
            if (KindOf(called) is { } kind && CodeInsertion.StartOf(call) == call)
            {
                ReportResult(method.Body, call, kind);
            }

            if (Frees(called))
            {
                Instruction report = bridge.Call(Hook.Free);
                CopyFirstArgument(method.Body, call, called.HasThis ? [Create(OpCodes.Ldind_I), report] : [report]);
            }
        }

        method.Body.UseShortForms();
    }

    // The memory of AllocCoTaskMem is left out, because native code may free it.
    private static Allocation? KindOf(MethodReference called) => called.DeclaringType.Namespace != Space ? null
        : (called.DeclaringType.Name, called.Name) switch
        {
            ("NativeMemory", "Alloc" or "AllocZeroed" or "Realloc") => Allocation.Memory,
            ("NativeMemory", "AlignedAlloc" or "AlignedRealloc") => Allocation.AlignedMemory,
            ("Marshal", "AllocHGlobal" or "ReAllocHGlobal" or "StringToHGlobalAnsi" or "StringToHGlobalUni" or "StringToHGlobalAuto") =>
                Allocation.GlobalMemory,
            ("GCHandle", "Alloc") or ("GCHandle`1" or "PinnedGCHandle`1", ".ctor") => Allocation.Handle,
            _ => null,
        };

    private static bool Frees(MethodReference called) =>
        called is MethodDefinition { PInvokeInfo.EntryPoint: "free" or "realloc", Parameters: [{ ParameterType: var first }, ..] }
            ? first.MetadataType is MetadataType.Pointer or MetadataType.IntPtr or MetadataType.UIntPtr
            : called.DeclaringType.Namespace == Space && (called.DeclaringType.Name, called.Name)
                is ("NativeMemory", "Free" or "AlignedFree" or "Realloc" or "AlignedRealloc")
                or ("Marshal", "FreeHGlobal" or "ReAllocHGlobal" or "FreeCoTaskMem")
                or ("GCHandle", "Free") or ("GCHandle`1" or "PinnedGCHandle`1", "Dispose");

    // The first argument is "this" if the method has that.
    private static void CopyFirstArgument(MethodBody body, Instruction call, Instruction[] use)
    {
        var called = (MethodReference)call.Operand;
        VariableDefinition[] others = [.. called.Parameters.Skip(called.HasThis ? 0 : 1).Select(one => new VariableDefinition(
            one.ParameterType.IsGenericParameter ? ((GenericInstanceType)called.DeclaringType).GenericArguments[0] : one.ParameterType))];
        Array.ForEach(others, body.Variables.Add);
        body.GetILProcessor().Precede(call, [
            .. Enumerable.Reverse(others).Select(static one => Create(OpCodes.Stloc, one)), Create(OpCodes.Dup), .. use,
            .. others.Select(static one => Create(OpCodes.Ldloc, one))]);
    }

    // Each kind of handle is a struct with one number.
    private void ReportResult(MethodBody body, Instruction call, Allocation kind)
    {
        var called = (MethodReference)call.Operand;
        bool fillsVariable = called.HasThis && call.OpCode == OpCodes.Call;
        List<Instruction> code = fillsVariable ? [Create(OpCodes.Ldind_I)] : [Create(OpCodes.Dup)];
        if (kind == Allocation.Handle && !fillsVariable)
        {
            var handle = new VariableDefinition(called.DeclaringType);
            body.Variables.Add(handle);
            code.AddRange(Create(OpCodes.Stloc, handle), Create(OpCodes.Ldloca, handle), Create(OpCodes.Ldind_I));
        }

        code.AddRange(Create(OpCodes.Ldc_I4, (int)kind), bridge.Call(Hook.Allocate));
        code.Reverse();
        code.ForEach(next => body.GetILProcessor().InsertAfter(call, next));
        if (fillsVariable)
        {
            CopyFirstArgument(body, call, use: []);
        }
    }
}
