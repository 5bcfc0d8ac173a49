// Threads of hosted programs are normally switched only where they block. A data race needs a switch between two accesses, so a switch
// point calls the simulator before each access that another thread could observe. No switch happens in a static constructor or its callees:
// the runtime holds an internal lock there, and the simulator could not see another thread block on it.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Threads;

namespace SimGraph.Hosting.Patching;

/// <summary>Inserts calls at which the simulator may switch threads: before locks, interlocked operations and field accesses.</summary>
internal sealed class SwitchPoints(ModuleDefinition module, HookType hook)
{
    private static readonly HashSet<string> Synchronization = new(StringComparer.Ordinal)
    {
        "System.Threading.Interlocked", "System.Threading.Lock", "System.Threading.Monitor", "System.Threading.Volatile",
    };

    public void Insert()
    {
        foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            method.Body.SimplifyMacros();
            ILProcessor il = method.Body.GetILProcessor();
            foreach (Instruction access in method.Body.Instructions.Where(IsShared).ToArray())
            {
                il.Precede(access, Call(il, ThreadCall.Switch));
            }

            if (method is { IsConstructor: true, IsStatic: true })
            {
                foreach (Instruction end in method.Body.Instructions.Where(static one => one.OpCode == OpCodes.Ret).ToArray())
                {
                    il.Precede(end, Call(il, ThreadCall.EndInitializer));
                }

                // Inserted this way so that a jump back to the first instruction does not repeat the call.
                Instruction first = method.Body.Instructions[0];
                foreach (Instruction inserted in Call(il, ThreadCall.BeginInitializer))
                {
                    il.InsertBefore(first, inserted);
                }
            }

            method.Body.OptimizeMacros();
        }
    }

    private bool IsShared(Instruction instruction) => instruction.Operand switch
    {
        MethodReference called => Synchronization.Contains(called.DeclaringType.FullName),
        FieldReference field when field.DeclaringType.Scope == module => field.Resolve() is { IsInitOnly: false, HasConstant: false } own
            && (own.IsStatic || !own.DeclaringType.IsValueType) && !IsStateOfMethod(own.DeclaringType),
        _ => false,
    };

    // The local variables of an asynchronous method or iterator: no other thread sees them.
    private static bool IsStateOfMethod(TypeDefinition type) => type.Name.Contains(">d__", StringComparison.Ordinal);

    private Instruction[] Call(ILProcessor il, ThreadCall call) => il.Notify(hook, call, il.Create(OpCodes.Ldnull));
}
