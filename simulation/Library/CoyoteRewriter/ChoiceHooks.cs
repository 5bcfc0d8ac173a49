// Coyote can only search at random or replay a trace exactly. This pass lets Coyote/Hooks/SwitchSteering.cs replace each choice of a
// strategy before it enters the trace. During a search, the hooks change nothing.

using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Passes the choices of Coyote's scheduler through hooks.</summary>
internal static class ChoiceHooks
{
    internal static void AddTo(CoyoteModule module)
    {
        TypeSystem types = module.Types;
        MethodReference operation =
            module.Hook("SwitchSteering", "ChooseOperation", types.Object, types.Object, types.Object, types.Boolean);
        MethodReference value = module.Hook("SwitchSteering", "ChooseValue", types.Int32, types.Int32, types.Int32);
        Replace(module, "GetNextOperation", OpCodes.Ldind_Ref, OpCodes.Stind_Ref, load =>
        [
            load("current"), load("isYielding"), Instruction.Create(OpCodes.Call, operation),
            Instruction.Create(OpCodes.Castclass, module.TypeOf("Runtime.ControlledOperation")),
        ]);
        Replace(
            module, "GetNextBoolean", OpCodes.Ldind_U1, OpCodes.Stind_I1,
            _ => [Instruction.Create(OpCodes.Ldc_I4_2), Instruction.Create(OpCodes.Call, value)]);
        Replace(
            module, "GetNextInteger", OpCodes.Ldind_I4, OpCodes.Stind_I4,
            load => [load("maxValue"), Instruction.Create(OpCodes.Call, value)]);
    }

    // After the call of the strategy's method of the same name: next = Hook(next, ...);
    private static void Replace(
        CoyoteModule module, string method, OpCode read, OpCode write, Func<Func<string, Instruction>, Instruction[]> call) =>
        module.Edit("Runtime.OperationScheduler", method, body =>
        {
            Instruction Load(string name) => Instruction.Create(OpCodes.Ldarg, body.Method.Parameters.Single(one => one.Name == name));
            Instruction choice = body.Instructions.Single(one => CoyoteModule.IsCallOf(one, "InterleavingStrategy", method));
            int index = body.Instructions.IndexOf(choice);
            Instruction[] added = [Load("next"), Load("next"), Instruction.Create(read), .. call(Load), Instruction.Create(write)];
            Array.ForEach(added, instruction => body.Instructions.Insert(++index, instruction));
        });
}
