// A missing lock often changes no result that a test looks at, as in the copy of a struct. So this pass reports the accesses themselves to
// simulation/Library/Coyote/Hooks/AccessWatch.cs. It runs before the others, because it follows values on the stack.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Inserts a call before each access to a mutable field of an object, or to a collection in a field.</summary>
internal sealed class AccessHooks
{
    private static readonly string[] Mutators =
    [
        "Add", "TryAdd", "Insert", "set_", "Remove", "Clear", "Reset", "Sort", "Enqueue", "Dequeue", "TryDequeue", "Push", "Pop", "TryPop",
    ];

    private readonly MethodDefinition[] _methods;
    private readonly HashSet<FieldDefinition> _mutable;
    private readonly MethodReference _hook;

    private AccessHooks(ModuleDefinition module)
    {
        _methods =
            [.. CodeEdits.MethodsOf(module).Where(static one => !CodeEdits.IsSkipped(one.DeclaringType)).Where(RunsAfterConstruction)];
        _mutable =
            [.. _methods.SelectMany(static method => method.Body.Instructions).Where(IsStore).Select(FieldOf).OfType<FieldDefinition>()];

        TypeSystem types = module.TypeSystem;
        _hook = CoyoteModule.HookOf(module, "AccessWatch", "Before", types.Void, types.Object, types.String, types.Boolean, types.String);
    }

    internal static void AddTo(ModuleDefinition module)
    {
        var hooks = new AccessHooks(module);
        Array.ForEach(hooks._methods, hooks.Rewrite);
    }

    /// <summary>Whether a method of a collection changes it.</summary>
    internal static bool Mutates(MethodReference call) =>
        Array.Exists(Mutators, prefix => call.Name.StartsWith(prefix, StringComparison.Ordinal));

    // A required modifier on the return type marks an init accessor.
    private static bool RunsAfterConstruction(MethodDefinition method) =>
        !method.IsConstructor && !(method.IsSetter && method.ReturnType.IsRequiredModifier);

    private static bool IsStore(Instruction access) =>
        access.OpCode == OpCodes.Stfld || (access.OpCode == OpCodes.Ldflda && access.Next.OpCode == OpCodes.Initobj);

    // Null for volatile fields, and for those of structs, closures and other assemblies.
    private static FieldDefinition? FieldOf(Instruction access) =>
        access.OpCode.Code is Code.Ldfld or Code.Ldflda or Code.Stfld
        && access.Operand is FieldReference { FieldType.IsRequiredModifier: false } field
        && field.DeclaringType.GetElementType() is TypeDefinition { IsValueType: false, Name: not ['<', ..] }
            ? field.Resolve()
            : null;

    // The call that takes the loaded value from the stack. Only calls are considered: the object of a lock statement goes to a variable.
    private static MethodReference? ConsumerOf(Instruction load)
    {
        int above = 0;
        for (Instruction next = load.Next; next is not null; next = next.OpCode == OpCodes.Br ? (Instruction)next.Operand : next.Next)
        {
            (int popped, int pushed) = StackEffectOf(next);
            if (popped > above || next.OpCode.FlowControl is FlowControl.Return or FlowControl.Throw)
            {
                return next.Operand as MethodReference;
            }

            above += pushed - popped;
        }

        return null;
    }

    private static (int Popped, int Pushed) StackEffectOf(Instruction instruction)
    {
        if (instruction is not { OpCode.FlowControl: FlowControl.Call, Operand: IMethodSignature call })
        {
            return (CountOf(instruction.OpCode.StackBehaviourPop), CountOf(instruction.OpCode.StackBehaviourPush));
        }

        return instruction.OpCode == OpCodes.Newobj
            ? (call.Parameters.Count, 1)
            : (call.Parameters.Count + (call.HasThis ? 1 : 0), call.ReturnType.GetElementType().MetadataType == MetadataType.Void ? 0 : 1);
    }

    // The names list one part for each value, as in Popref_popi.
    private static int CountOf(StackBehaviour behaviour) =>
        behaviour is StackBehaviour.Pop0 or StackBehaviour.Push0 ? 0 : behaviour.ToString().Split('_').Length;

    private static bool HandlesCollections(TypeReference type) =>
        type.Namespace is "System.Collections.Generic" or "System.Linq" or "System.Buffers";

    private void Rewrite(MethodDefinition method)
    {
        method.Body.SimplifyMacros();
        foreach (Instruction access in method.Body.Instructions.ToArray())
        {
            if (FieldOf(access) is not { } field)
            {
                continue;
            }

            if (access.OpCode == OpCodes.Ldfld && !field.FieldType.IsValueType && HandlesCollections(field.FieldType)
                && ConsumerOf(access) is { } call && HandlesCollections(call.DeclaringType))
            {
                InsertAfter(method, access, Report(method, $"a {field.FieldType.Name.Split('`')[0]}", Mutates(call)));
            }

            // The address of a number or a reference is taken for Volatile and Interlocked.
            bool isAtomic = access.OpCode == OpCodes.Ldflda && (field.FieldType.IsPrimitive || !field.FieldType.IsValueType);
            bool hasForeignTypeParameter = field.FieldType.ContainsGenericParameter && field.DeclaringType != method.DeclaringType;
            if (_mutable.Contains(field) && !isAtomic && !hasForeignTypeParameter)
            {
                ReportField(method, access, field);
            }
        }

        method.Body.OptimizeMacros();
    }

    private void ReportField(MethodDefinition method, Instruction access, FieldDefinition field)
    {
        Instruction[] report = Report(method, $"{field.DeclaringType.Name}.{field.Name}", IsStore(access));
        if (access.OpCode == OpCodes.Stfld)
        {
            var value = new VariableDefinition(field.FieldType);
            method.Body.Variables.Add(value);
            report = [Instruction.Create(OpCodes.Stloc, value), .. report, Instruction.Create(OpCodes.Ldloc, value)];
        }

        // The original instruction stays first, because branches may lead to it.
        InsertAfter(method, access, [.. report, Instruction.Create(access.OpCode, (FieldReference)access.Operand)]);
        (access.OpCode, access.Operand) = (OpCodes.Nop, null);
    }

    private Instruction[] Report(MethodDefinition method, string member, bool isWrite) =>
    [
        Instruction.Create(OpCodes.Dup),
        Instruction.Create(OpCodes.Ldstr, member),
        Instruction.Create(isWrite ? OpCodes.Ldc_I4_1 : OpCodes.Ldc_I4_0),
        Instruction.Create(OpCodes.Ldstr, $"{method.DeclaringType.FullName.Split('.')[^1].Replace('/', '.')}.{method.Name}"),
        Instruction.Create(OpCodes.Call, _hook),
    ];

    private static void InsertAfter(MethodDefinition method, Instruction previous, Instruction[] added)
    {
        int index = method.Body.Instructions.IndexOf(previous);
        Array.ForEach(added, instruction => method.Body.Instructions.Insert(++index, instruction));
    }
}
