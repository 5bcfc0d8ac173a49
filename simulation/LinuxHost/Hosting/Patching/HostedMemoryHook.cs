using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Accesses;

namespace SimGraph.Hosting.Patching;

/// <summary>Reports events through methods of the hook type, so that a module gains no members.</summary>
internal sealed class HostedMemoryHook(ModuleDefinition module, HookType hook) : MemoryHook(module)
{
    public const string Pointer = "Memory";

    /// <summary>Adds the methods to the core library.</summary>
    public HostedMemoryHook Define()
    {
        foreach (Operands operands in Enum.GetValues<Operands>().Except([Operands.Index]))
        {
            var site = new CallSite(Module.TypeSystem.Void);
            AddParameters(site, Operands.Field | Operands.Index);
            hook[Pointer].DeclaringType.Methods.Add(Define(
                operands, end => [Instruction.Create(OpCodes.Ldsfld, hook[Pointer]), Instruction.Create(OpCodes.Brfalse, end)],
                Instruction.Create(OpCodes.Ldsfld, hook[Pointer]), Instruction.Create(OpCodes.Calli, site)));
        }

        return this;
    }

    protected override MethodReference MethodOf(Operands operands)
    {
        TypeReference type = hook.Pointer(Pointer, Module).DeclaringType;
        var method = new MethodReference($"On{operands}", Module.TypeSystem.Void, type);
        AddParameters(method, operands);
        return type.IsDefinition ? method.Resolve() : method;
    }
}
