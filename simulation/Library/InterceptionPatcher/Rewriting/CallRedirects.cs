using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>
/// Redirects the calls of a module that no detour can answer. .NET's own locks and tables need the real IDs of threads and the real hash
/// codes of strings, and the runtime itself implements the exit code.
/// </summary>
internal sealed class CallRedirects(HookBridge bridge)
{
    private const string GetHash = nameof(GetHashCode);

    private readonly TypeSystem _types = bridge.Module.TypeSystem;

    public void Insert(MethodDefinition method)
    {
        foreach (Instruction call in method.Body.Instructions)
        {
            if (call is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference real }
                && call.Previous?.OpCode != OpCodes.Constrained && ReplacementOf(real, call, method) is { } replacement)
            {
                (call.OpCode, call.Operand) = (OpCodes.Call, replacement);
            }
        }

        Instruction[] hashes = ServesEquality(method) ? [] : [.. method.Body.Instructions.Where(TakesVaryingHash)];
        if (hashes is not [])
        {
            method.Body.SimplifyMacros();
            Array.ForEach(hashes, call => method.Body.GetILProcessor().InsertAfter(call, Create(OpCodes.Call, ShiftHash())));
            method.Body.UseShortForms();
        }
    }

    // Objects pass between processes, and must keep their places in a table. A key may compute its code in its constructor.
    private static bool ServesEquality(MethodDefinition method) => method.Name.Contains(GetHash, StringComparison.Ordinal)
        || ((method.IsConstructor || method.IsPrivate)
            && method.DeclaringType.Methods.Any(static one => one.Name.EndsWith(GetHash, StringComparison.Ordinal)));

    private static bool TakesVaryingHash(Instruction call) =>
        call is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference called }
        && call.Previous?.OpCode != OpCodes.Tail && (called.DeclaringType.FullName, called.Name) switch
        {
            ("System.HashCode", "Combine" or "ToHashCode") or ("System.String", GetHash) => true,
            ("System.StringComparer", GetHash) => called.Parameters is [{ ParameterType.MetadataType: MetadataType.String }],
            (_, GetHash) => called is { HasParameters: true, DeclaringType: GenericInstanceType { GenericArguments: [var key] } comparer }
                && comparer.Namespace == "System.Collections.Generic" && key.MetadataType == MetadataType.String,
            _ => false,
        };

    private MethodDefinition? ReplacementOf(MethodReference real, Instruction call, MethodDefinition caller) =>
        (real.DeclaringType.FullName, real.Name) switch
        {
            ("System.Environment", "get_CurrentManagedThreadId") or ("System.Threading.Thread", "get_ManagedThreadId") =>
                Wrap(real, code => [.. code, Create(OpCodes.Dup), bridge.Call(Hook.ShiftThreadId), Create(OpCodes.Add)]),
            ("System.Environment", "get_ExitCode") => Wrap(real, code => OnExitCode([Create(OpCodes.Ldind_I4)], code)),
            ("System.Environment", "set_ExitCode") =>
                Wrap(real, code => OnExitCode([Create(OpCodes.Ldarg_0), Create(OpCodes.Stind_I4)], code)),
            ("System.Object", GetHash) when call.OpCode == OpCodes.Callvirt && !ServesEquality(caller) => Wrap(real, OnHashOfObject),
            _ => null,
        };

    // Adds a static method with the parameters of the real one. Its code is made from the code that calls that.
    private MethodDefinition Wrap(MethodReference real, Func<Instruction[], Instruction[]> around) => bridge.MethodOf(real.Name, owner =>
    {
        TypeReference[] parameters = real.HasThis ? [real.DeclaringType] : [.. real.Parameters.Select(static one => one.ParameterType)];
        MethodDefinition wrapper = HookBridge.AddMethod(owner, $"<{real.Name}>", real.ReturnType, parameters);
        HookBridge.Append(wrapper, around(
        [
            .. wrapper.Parameters.Select(static one => Create(OpCodes.Ldarg, one)),
            Create(real.HasThis ? OpCodes.Callvirt : OpCodes.Call, real),
        ]));
        return wrapper;
    });

    private Instruction[] OnExitCode(Instruction[] simulated, Instruction[] real)
    {
        Instruction missing = Create(OpCodes.Pop);
        return [bridge.Call(Hook.FindExitCode), Create(OpCodes.Dup), Create(OpCodes.Brfalse, missing), .. simulated, Create(OpCodes.Ret),
            missing, .. real];
    }

    private Instruction[] OnHashOfObject(Instruction[] real)
    {
        Instruction end = Create(OpCodes.Nop);
        return [.. real, Create(OpCodes.Ldarg_0), Create(OpCodes.Isinst, _types.String), Create(OpCodes.Brfalse, end),
            Create(OpCodes.Call, ShiftHash()), end];
    }

    private MethodDefinition ShiftHash() => bridge.MethodOf("ShiftHashHere", owner =>
    {
        MethodDefinition shift = HookBridge.AddMethod(owner, "ShiftHashHere", _types.Int32, _types.Int32);
        HookBridge.Append(
            shift, Create(OpCodes.Ldarg_0), Create(OpCodes.Ldarg_0), Create(OpCodes.Ldtoken, owner), bridge.Call(Hook.ShiftHash),
            Create(OpCodes.Add));
        return shift;
    });
}
