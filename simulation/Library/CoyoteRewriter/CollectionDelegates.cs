// In `Parallel.ForEach(items, list.Add)`, no rewritten code calls the list. So the delegate gets a method that reports the call first:
//
//     static class <Delegate>0<T> { static void Add(List<T> list, T item) { CodeHooks.UseCollection(list, ...); list.Add(item); } }
//
// An assembly has one such method for each original, so that its delegates stay equal to each other.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.CoyoteRewriter;

/// <summary>Makes the delegates of a collection's methods report their calls.</summary>
internal sealed class CollectionDelegates(ModuleDefinition module)
{
    private readonly Dictionary<string, MethodDefinition> _wrappers = new(StringComparer.Ordinal);

    internal void AddTo(MethodBody body)
    {
        foreach (Instruction load in body.Instructions.Where(NeedsWrapper).ToArray())
        {
            MethodReference wrapper = WrapperOf((MethodReference)load.Operand!);

            // A static method needs no copy of the instance. The delegate passes its target as the first argument.
            load.OpCode = load.OpCode == OpCodes.Ldvirtftn ? OpCodes.Pop : OpCodes.Nop;
            load.Operand = null;
            CodeEdits.InsertAfter(body, [(load, [Create(OpCodes.Ldftn, wrapper)])]);
        }
    }

    // The wrapper of base.Method would call the override.
    private static bool NeedsWrapper(Instruction load) =>
        load is { OpCode.Code: Code.Ldftn or Code.Ldvirtftn, Operand: MethodReference { IsGenericInstance: false } original }
        && CollectionHooks.UsesInstance(original) && !CollectionHooks.Counts(original)
        && (load.OpCode == OpCodes.Ldvirtftn || original.Resolve() is not { IsVirtual: true, IsFinal: false });

    // A signature names type parameters by their positions, so it fits any type with as many.
    private static MethodReference MemberOf(TypeReference type, MethodReference method, IEnumerable<TypeReference> arguments)
    {
        TypeReference owner = arguments.Any() ? type.MakeGenericInstanceType([.. arguments]) : type;
        var member = new MethodReference(method.Name, method.ReturnType, owner) { HasThis = method.HasThis };
        method.Parameters.ToList().ForEach(parameter => member.Parameters.Add(new ParameterDefinition(parameter.ParameterType)));
        return member;
    }

    private MethodReference WrapperOf(MethodReference original)
    {
        TypeReference[] arguments = [.. (original.DeclaringType as GenericInstanceType)?.GenericArguments ?? []];
        string key = MemberOf(original.DeclaringType.GetElementType(), original, []).FullName;
        MethodDefinition wrapper = _wrappers.GetValueOrDefault(key) ?? (_wrappers[key] = Define(original, arguments.Length));
        return MemberOf(wrapper.DeclaringType, wrapper, arguments);
    }

    private MethodDefinition Define(MethodReference original, int typeParameters)
    {
        TypeSystem types = module.TypeSystem;
        var owner = new TypeDefinition("", $"<Delegate>{_wrappers.Count}", TypeAttributes.Abstract | TypeAttributes.Sealed, types.Object);
        while (owner.GenericParameters.Count < typeParameters)
        {
            owner.GenericParameters.Add(new GenericParameter($"T{owner.GenericParameters.Count}", owner));
        }

        MethodReference called = MemberOf(original.DeclaringType.GetElementType(), original, owner.GenericParameters);
        var wrapper = new MethodDefinition(original.Name, MethodAttributes.Assembly | MethodAttributes.Static, original.ReturnType);
        wrapper.Parameters.Add(new ParameterDefinition(called.DeclaringType));
        called.Parameters.ToList().ForEach(parameter => wrapper.Parameters.Add(new ParameterDefinition(parameter.ParameterType)));
        Instruction[] code =
        [
            Create(OpCodes.Ldarg_0), Create(OpCodes.Ldc_I4, CollectionHooks.Changes(original) ? 1 : 0),
            Create(OpCodes.Ldstr, CollectionHooks.NameOf(original)),
            CodeEdits.CallHook(module, "UseCollection", types.Object, types.Boolean, types.String),
            .. wrapper.Parameters.Select(static parameter => Create(OpCodes.Ldarg, parameter)),
            Create(OpCodes.Callvirt, called), Create(OpCodes.Ret),
        ];
        Array.ForEach(code, wrapper.Body.Instructions.Add);
        owner.Methods.Add(wrapper);
        module.Types.Add(owner);
        return wrapper;
    }
}
