// StaticFields, in the simulator, gives each process its own static fields, and calls the static constructors again. The runtime must not
// call a real constructor in a run. So every class becomes `beforefieldinit`, and one that has promised its constructor before the first
// call of a method asks for it there, with RunClassConstructor. A module initializer becomes such a constructor for the whole module.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets each simulated process, and each schedule of Coyote, have its own static fields of a module.</summary>
/// <param name="bridge">That of the module.</param>
/// <param name="isOfTests">Whether it is the test assembly, whose module initializer registers tests, and must run only once.</param>
internal sealed class StaticFieldRewriter(HookBridge bridge, bool isOfTests)
{
    private readonly ModuleDefinition _module = bridge.Module;

    public void Rewrite()
    {
        bridge.MarkOf(PatchedFiles.StaticsMark);
        TypeDefinition? ofModule = isOfTests ? null : MoveModuleInitializer();
        foreach (TypeDefinition type in _module.GetTypes().Where(static type => type.Name != PatchedFiles.BridgeType).ToArray())
        {
            var accesses = new StaticAccesses(bridge, type, isOfTests);
            MethodDefinition? initializer = PatchedFiles.IsOfCompiler(type.Name) || type.Name == "<Module>" ? null
                : type.GetStaticConstructor();
            foreach (MethodDefinition method in type.Methods.Where(static one => one is { HasBody: true, Body.Instructions.Count: > 0 })
                .ToArray())
            {
                accesses.Redirect(method);
                if (method == initializer)
                {
                    Instruction body = Create(OpCodes.Nop);
                    Prepend(method, Token(type), bridge.Call(Hook.DivertInitializer), Create(OpCodes.Brfalse_S, body), Create(OpCodes.Ret),
                        body);
                }
                else if (initializer is not null && !type.IsBeforeFieldInit
                    && (method.IsStatic || method.IsConstructor || type.IsValueType))
                {
                    Prepend(method, Token(type), RunConstructor());
                }

                // The module initializer may itself need a lambda, whose class must not start it again before that has its instance.
                if (ofModule is not null && type != ofModule && !PatchedFiles.IsOfCompiler(type.Name)
                    && (method.IsStatic || method.IsConstructor))
                {
                    Prepend(method, Token(ofModule), RunConstructor());
                }
            }

            type.IsBeforeFieldInit |= initializer is not null;
        }

        if (ofModule is not null)
        {
            // Outside a run, the runtime still starts it when it first uses the module.
            MethodDefinition start = HookBridge.AddMethod(_module.Types[0], ".cctor", _module.TypeSystem.Void);
            start.IsSpecialName = start.IsRuntimeSpecialName = true;
            Instruction end = Create(OpCodes.Nop);
            HookBridge.Append(start, bridge.Call(Hook.IsInRun), Create(OpCodes.Brtrue_S, end), Token(ofModule), RunConstructor(), end);
        }
    }

    /// <summary>Inserts code before the first instruction. No jump crosses that place, so none needs a longer form.</summary>
    public static void Prepend(MethodDefinition method, params Instruction[] code) =>
        code.Index().ToList().ForEach(one => method.Body.Instructions.Insert(one.Index, one.Item));

    private static Instruction Token(TypeDefinition type) => Create(OpCodes.Ldtoken, StaticAccesses.SelfOf(type));

    private Instruction RunConstructor() => Create(
        OpCodes.Call,
        new MethodReference(
            "RunClassConstructor", _module.TypeSystem.Void, bridge.CoreType("System.Runtime.CompilerServices", "RuntimeHelpers"))
        {
            Parameters = { new(bridge.TypeHandle) },
        });

    private TypeDefinition? MoveModuleInitializer()
    {
        TypeDefinition global = _module.Types[0];
        if (global.GetStaticConstructor() is not { } initializer)
        {
            return null;
        }

        var owner = new TypeDefinition(
            string.Empty, PatchedFiles.ModuleInitializerType, TypeAttributes.Abstract | TypeAttributes.Sealed, _module.TypeSystem.Object);
        _module.Types.Add(owner);
        _ = initializer.Body;
        global.Methods.Remove(initializer);
        owner.Methods.Add(initializer);
        global.Methods.Where(static method => method.IsPrivate).ToList().ForEach(static method => method.IsAssembly = true);
        return owner;
    }
}
