// Each access to a static field becomes the call of a private method of the same class, such as:
//
//     static T Get() => ref FindField(typeof(Owner), "name", hash) is not null ? *that : Owner.name;
//
// The call has the size of the access, so lines and branches stay as they are for debuggers and coverage. The run decides whether the field
// belongs to a process, so no other assembly needs to be read, or to be rewritten in the same way.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Redirects the accesses of one class to static fields.</summary>
/// <param name="bridge">That of its module.</param>
/// <param name="caller">The class.</param>
/// <param name="isOfTests">Whether what the tests assign to the module's fields outside all runs is their value in a run.</param>
internal sealed class StaticAccesses(HookBridge bridge, TypeDefinition caller, bool isOfTests)
{
    private readonly Dictionary<string, MethodDefinition> _accessors = [];

    public static TypeReference SelfOf(TypeDefinition type)
    {
        var closed = new GenericInstanceType(type);
        type.GenericParameters.ToList().ForEach(closed.GenericArguments.Add);
        return type.HasGenericParameters ? closed : type;
    }

    public void Redirect(MethodDefinition method)
    {
        foreach (Instruction access in method.Body.Instructions)
        {
            if (access.OpCode.Code is Code.Ldsfld or Code.Ldsflda or Code.Stsfld && MayBeOfProcess((FieldReference)access.Operand))
            {
                bool isVolatile = access.Previous?.OpCode == OpCodes.Volatile;
                access.Operand = AccessorOf(method, access.OpCode, (FieldReference)access.Operand, isVolatile);
                access.OpCode = OpCodes.Call;
                if (isVolatile)
                {
                    access.Previous!.OpCode = OpCodes.Nop;
                }
            }
        }
    }

    // The test of the scope only saves time for the commonest fields of .NET.
    private bool MayBeOfProcess(FieldReference field) =>
        !PatchedFiles.IsOfCompiler(field.DeclaringType.Name) && field.DeclaringType.Scope.Name != bridge.Module.TypeSystem.CoreLibrary.Name
        && field.DeclaringType.FullName != PatchedFiles.HookType && field is not FieldDefinition { InitialValue.Length: > 0 };

    // The type of a field is written in terms of its own class.
    private static TypeReference Close(TypeReference type, TypeReference owner)
    {
        switch (type)
        {
            case GenericParameter parameter when owner is GenericInstanceType closed:
                return closed.GenericArguments[parameter.Position];
            case GenericInstanceType generic:
                var instance = new GenericInstanceType(generic.ElementType);
                generic.GenericArguments.ToList().ForEach(argument => instance.GenericArguments.Add(Close(argument, owner)));
                return instance;
            case ArrayType array:
                var copy = new ArrayType(Close(array.ElementType, owner), array.Rank);
                array.Dimensions.Index().ToList().ForEach(one => copy.Dimensions[one.Index] = one.Item);
                return copy;
            default:
                return type is IModifierType modified ? Close(modified.ElementType, owner) : type;
        }
    }

    private static bool NeedsMethod(TypeReference type) => type switch
    {
        GenericParameter parameter => parameter.Type == GenericParameterType.Method,
        GenericInstanceType generic => generic.GenericArguments.Any(NeedsMethod),
        _ => type is TypeSpecification { ElementType: { } element } && NeedsMethod(element),
    };

    private MethodReference AccessorOf(MethodDefinition method, OpCode access, FieldReference field, bool isVolatile)
    {
        bool isGeneric = NeedsMethod(field.DeclaringType);
        bool isMarked = isOfTests && access == OpCodes.Stsfld && field is FieldDefinition && method.Name != ".cctor";
        string key =
            $"{access} {isVolatile} {isMarked} {field.DeclaringType.Scope.Name} {field} {(isGeneric ? method.MetadataToken : null)}";
        if (!_accessors.TryGetValue(key, out MethodDefinition? accessor))
        {
            _accessors[key] = accessor = Define(access, field, isVolatile, isMarked);

            // Cecil writes a type parameter by its position, so the types of the caller mean the same here.
            foreach (GenericParameter parameter in isGeneric ? method.GenericParameters : [])
            {
                accessor.GenericParameters.Add(new(parameter.Name, accessor) { Attributes = parameter.Attributes });
                parameter.Constraints.ToList().ForEach(one => accessor.GenericParameters[^1].Constraints.Add(new(one.ConstraintType)));
            }
        }

        MethodReference called = accessor;
        if (caller.HasGenericParameters)
        {
            called = new MethodReference(accessor.Name, accessor.ReturnType, SelfOf(caller));
            accessor.Parameters.ToList().ForEach(one => called.Parameters.Add(new(one.ParameterType)));
            accessor.GenericParameters.ToList().ForEach(_ => called.GenericParameters.Add(new(called)));
        }

        var closed = new GenericInstanceMethod(called);
        method.GenericParameters.ToList().ForEach(closed.GenericArguments.Add);
        return isGeneric ? closed : called;
    }

    private MethodDefinition Define(OpCode access, FieldReference field, bool isVolatile, bool isMarked)
    {
        TypeSystem types = bridge.Module.TypeSystem;
        TypeReference type = Close(field.FieldType, field.DeclaringType);
        type = type.IsPointer || type.IsFunctionPointer ? types.IntPtr : type;
        string name = $"<{field.Name}>s__{_accessors.Count}";
        MethodDefinition accessor = access == OpCodes.Stsfld ? HookBridge.AddMethod(caller, name, types.Void, type)
            : HookBridge.AddMethod(caller, name, access == OpCodes.Ldsflda ? new ByReferenceType(type) : type);
        Instruction[] Order() => isVolatile ? [Create(OpCodes.Volatile)] : [];
        (Instruction missing, Instruction real) = (Create(OpCodes.Pop), Create(OpCodes.Nop));
        Instruction[] find =
        [
            .. bridge.UnlessAnyRun(real), Create(OpCodes.Ldtoken, field.DeclaringType), Create(OpCodes.Ldstr, field.Name),
            Create(OpCodes.Ldc_I8, PatchedFiles.HashOf(field.Name)), bridge.Call(Hook.FindField), Create(OpCodes.Dup),
            Create(OpCodes.Brfalse_S, missing),
        ];
        accessor.AggressiveInlining = true;
        if (access != OpCodes.Stsfld)
        {
            HookBridge.Append(
                accessor, [.. find, .. access == OpCodes.Ldsfld ? [.. Order(), Create(OpCodes.Ldobj, type)] : Array.Empty<Instruction>()]);
            HookBridge.Append(accessor, [missing, real, .. Order(), Create(access, field)]);
            return accessor;
        }

        Instruction[] mark = !isMarked ? []
            : [Create(OpCodes.Ldc_I4_1),
            Create(OpCodes.Stsfld, bridge.MarkOf(PatchedFiles.AssignmentMarkOf(field.DeclaringType.FullName, field.Name)))];
        HookBridge.Append(accessor, [.. find, Create(OpCodes.Ldarg_0), .. Order(), Create(OpCodes.Stobj, type)]);
        HookBridge.Append(accessor, [missing, real, Create(OpCodes.Ldarg_0), .. Order(), Create(access, field), .. mark]);
        return accessor;
    }
}
