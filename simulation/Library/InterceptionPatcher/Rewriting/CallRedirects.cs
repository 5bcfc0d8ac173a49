using Mono.Cecil;
using Mono.Cecil.Cil;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>
/// Redirects the calls of a module that no detour can answer. .NET's own locks need the real IDs of threads, its awaits need the
/// simulator's <c>SynchronizationContext</c>, and the runtime itself implements the exit code.
/// </summary>
internal sealed class CallRedirects(HookBridge bridge)
{
    public void Insert(MethodDefinition method)
    {
        foreach (Instruction call in method.Body.Instructions)
        {
            if (call is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference real }
                && call.Previous?.OpCode != OpCodes.Constrained && ReplacementOf(real) is { } replacement)
            {
                (call.OpCode, call.Operand) = (OpCodes.Call, replacement);
            }
        }
    }

    private MethodDefinition? ReplacementOf(MethodReference real) =>
        (real.DeclaringType.FullName, real.Name) switch
        {
            ("System.Environment", "get_CurrentManagedThreadId") or ("System.Threading.Thread", "get_ManagedThreadId") =>
                Wrap(real, code => [.. code, Create(OpCodes.Dup), bridge.Call(Hook.ShiftThreadId), Create(OpCodes.Add)]),
            ("System.Threading.SynchronizationContext", "get_Current") => Wrap(real, OnGetContext),
            ("System.Threading.SynchronizationContext", "SetSynchronizationContext") =>
                Wrap(real, code => OnSetContext(code, real.DeclaringType)),
            ("System.Environment", "get_ExitCode") => Wrap(real, code => OnExitCode([Create(OpCodes.Ldind_I4)], code)),
            ("System.Environment", "set_ExitCode") =>
                Wrap(real, code => OnExitCode([Create(OpCodes.Ldarg_0), Create(OpCodes.Stind_I4)], code)),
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

    private Instruction[] OnGetContext(Instruction[] real)
    {
        Instruction end = Create(OpCodes.Nop);
        return [.. real, Create(OpCodes.Dup), bridge.Call(Hook.FindContext), Create(OpCodes.Bne_Un, end), Create(OpCodes.Pop),
            Create(OpCodes.Ldnull), end];
    }

    private Instruction[] OnSetContext(Instruction[] real, TypeReference context) =>
        [real[0], Create(OpCodes.Dup), Create(OpCodes.Brtrue, real[1]), Create(OpCodes.Pop), bridge.Call(Hook.FindContext),
            Create(OpCodes.Castclass, context), real[1]];

    private Instruction[] OnExitCode(Instruction[] simulated, Instruction[] real)
    {
        Instruction missing = Create(OpCodes.Pop);
        return [bridge.Call(Hook.FindExitCode), Create(OpCodes.Dup), Create(OpCodes.Brfalse, missing), .. simulated, Create(OpCodes.Ret),
            missing, .. real];
    }
}
