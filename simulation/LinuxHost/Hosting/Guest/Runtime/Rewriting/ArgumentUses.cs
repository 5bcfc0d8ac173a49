using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Follows an argument of a stop to the instructions that take it from the stack, also into the methods of its module.</summary>
internal static class ArgumentUses
{
    private const int HopsMax = 4;

    public static ArgumentUse Of(MethodDefinition method, ParameterDefinition parameter) => Of(method, parameter, hops: 0);

    private static ArgumentUse Of(MethodDefinition method, ParameterDefinition parameter, int hops)
    {
        IEnumerable<ArgumentUse> uses =
            from part in MethodCode.PartsOf(method)
            from load in part.Body.Instructions
            where Loads(load, part, method, parameter)
            select OfValue(load, part, parameter.ParameterType, hops);
        return uses.Aggregate(ArgumentUse.None, static (all, use) => all | use);
    }

    // A state machine or a closure keeps an argument in a field of the same name. With runtime-async, AsyncStubs moves the body into a
    // static MoveNext, which has the argument at the same position.
    private static bool Loads(Instruction load, MethodDefinition part, MethodDefinition method, ParameterDefinition parameter)
    {
        int? position = load.OpCode.Code switch
        {
            >= Code.Ldarg_0 and <= Code.Ldarg_3 => load.OpCode.Code - Code.Ldarg_0,
            Code.Ldarg or Code.Ldarg_S or Code.Ldarga or Code.Ldarga_S => ((ParameterDefinition)load.Operand).Sequence,
            _ => null,
        };
        if (position is not null)
        {
            return position == parameter.Sequence && (part == method || part is { IsStatic: true, Name: "MoveNext" });
        }

        return load is { OpCode.Code: Code.Ldfld or Code.Ldflda, Operand: FieldReference { DeclaringType.Name: ['<', ..] } field }
            && field.Name == parameter.Name;
    }

    private static ArgumentUse OfValue(Instruction source, MethodDefinition part, TypeReference type, int hops)
    {
        if (hops > HopsMax || FindConsumer(source) is not var (consumer, above))
        {
            return ArgumentUse.None;
        }

        return (consumer.OpCode.Code, consumer.Operand) switch
        {
            (_, MethodReference) => OfCall(source, consumer, above, part, hops),
            (Code.Ldfld, FieldReference field) => OfValue(consumer, part, field.FieldType, hops + 1),
            (Code.Box or Code.Conv_I8, _) => OfValue(consumer, part, type, hops + 1),
            (Code.Ldelem_Ref or Code.Ldelem_Any or Code.Ldelema, _) when above == 0 => ArgumentUse.Selects,
            (Code.Ceq or Code.Beq or Code.Beq_S or Code.Bne_Un or Code.Bne_Un_S, _) => OfComparison(consumer, source),

            // A reference is tested only for null, which validates it.
            (Code.Brtrue or Code.Brtrue_S or Code.Brfalse or Code.Brfalse_S or Code.Switch, _) when type.IsValueType =>
                ArgumentUse.Branches,

            // A Debug build copies each condition into a local variable first.
            _ when consumer.OpCode.Name.StartsWith("stloc", StringComparison.Ordinal) && LoadsAgain(consumer) =>
                OfValue(consumer.Next, part, type, hops + 1),
            _ => ArgumentUse.None,
        };
    }

    private static bool LoadsAgain(Instruction store) =>
        store.Next.OpCode.Name == store.OpCode.Name.Replace("stloc", "ldloc", StringComparison.Ordinal)
        && store.Next.Operand == store.Operand;

    private static ArgumentUse OfComparison(Instruction comparison, Instruction source)
    {
        Instruction other = comparison.Previous == source ? source.Previous : comparison.Previous;
        return other.OpCode.Code switch
        {
            Code.Ldnull => ArgumentUse.None,
            Code.Ldstr or (>= Code.Ldc_I4_M1 and <= Code.Ldc_R8) or Code.Ldsfld => ArgumentUse.Branches,
            _ => ArgumentUse.Selects,
        };
    }

    private static bool IsConstant(Instruction? load) => load?.OpCode.Code is Code.Ldstr or Code.Ldnull or Code.Ldsfld;

    // A state machine loads an argument with two instructions: itself, and then its field.
    private static Instruction? OperandBefore(Instruction source) =>
        source.OpCode.Code == Code.Ldfld ? source.Previous.Previous : source.Previous;

    private static ArgumentUse OfCall(Instruction source, Instruction call, int above, MethodDefinition part, int hops)
    {
        var called = (MethodReference)call.Operand;
        int index = called.Parameters.Count - 1 - above;
        if (called.Name is "op_Equality" or "op_Inequality" or nameof(Equals) or nameof(ReferenceEquals))
        {
            bool hasConstant = IsConstant(source.Next) || IsConstant(OperandBefore(source));
            return hasConstant ? ArgumentUse.None : ArgumentUse.Selects;
        }

        // A time of zero skips the wait, as in Stop(0).
        if (index >= 0 && StopMethods.IsWait(called))
        {
            return ArgumentUse.Branches;
        }

        // The argument is the object of the call, as in options.Drain or connection.Close().
        if (index < 0)
        {
            return called.Name.StartsWith("get_", StringComparison.Ordinal) ? OfValue(call, part, called.ReturnType, hops + 1)
                : StopMethods.IsNameOfStop(called.Name) ? ArgumentUse.Selects : ArgumentUse.None;
        }

        if (called.DeclaringType.Namespace.StartsWith("System.Collections", StringComparison.Ordinal))
        {
            // Adding a reason to a list looks nothing up.
            bool adds = called.Name is "Add" or "TryAdd" or "Enqueue" or "Push" or "set_Item";
            return index == 0 && !adds && !IsStaticTable(OperandBefore(source)) ? ArgumentUse.Selects : ArgumentUse.None;
        }

        return MethodCode.OwnCallee(part, called) is { IsConstructor: false } callee
            ? Of(callee, callee.Parameters[index], hops + 1)
            : ArgumentUse.None;
    }

    // A static table, such as that of the valid status codes, holds no work of one object.
    private static bool IsStaticTable(Instruction? load) => load?.OpCode.Code == Code.Ldsfld;

    /// <summary>Returns the instruction that pops the result of another, and how many of its operands lie above that value.</summary>
    private static (Instruction Consumer, int Above)? FindConsumer(Instruction source)
    {
        int above = 0;
        for (Instruction? next = source.Next; next is not null; next = next.Next)
        {
            (int pops, int pushes) = EffectOf(next);
            if (pops > above)
            {
                return (next, above);
            }

            if (next.OpCode.FlowControl is FlowControl.Branch or FlowControl.Return or FlowControl.Throw)
            {
                break;
            }

            above += pushes - pops;
        }

        return null;
    }

    // The name of a stack behavior lists its values, as in Popref_popi.
    private static (int Pops, int Pushes) EffectOf(Instruction instruction)
    {
        if (instruction is { OpCode.FlowControl: FlowControl.Call, Operand: IMethodSignature called })
        {
            bool creates = instruction.OpCode.Code == Code.Newobj;
            bool returns = creates || called.ReturnType.MetadataType is not (MetadataType.Void or MetadataType.RequiredModifier);
            return (called.Parameters.Count + (called.HasThis && !creates ? 1 : 0), returns ? 1 : 0);
        }

        return (CountOf(instruction.OpCode.StackBehaviourPop), CountOf(instruction.OpCode.StackBehaviourPush));

        static int CountOf(StackBehaviour behavior) =>
            behavior is StackBehaviour.Pop0 or StackBehaviour.Push0 or StackBehaviour.PopAll ? 0 : $"{behavior}".Split('_').Length;
    }
}
