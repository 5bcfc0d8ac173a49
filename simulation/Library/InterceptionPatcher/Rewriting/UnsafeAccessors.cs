// The runtime generates the code of an UnsafeAccessor, which returns the real static field. So the declaration moves to a new method:
//
//     static ref T Count(Owner owner) => ref FindField(typeof(Owner), "name", hash) is not null ? that : Real(owner);

using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Makes the unsafe accessors of static fields return the fields of the running process.</summary>
internal sealed class UnsafeAccessors(HookBridge bridge)
{
    public void Insert()
    {
        foreach (MethodDefinition accessor in bridge.Module.GetTypes().SelectMany(static type => type.Methods).ToArray())
        {
            if (accessor is { RVA: 0, HasCustomAttributes: true, HasGenericParameters: false, Parameters.Count: 1 }
                && Find(accessor, nameof(UnsafeAccessorAttribute)) is
                { ConstructorArguments: [{ Value: (int)UnsafeAccessorKind.StaticField }] } declaration)
            {
                Redirect(accessor, declaration);
            }
        }
    }

    private static CustomAttribute? Find(Mono.Cecil.ICustomAttributeProvider owner, string name) =>
        owner.CustomAttributes.FirstOrDefault(one => one.AttributeType.Name == name);

    private void Redirect(MethodDefinition accessor, CustomAttribute declaration)
    {
        ParameterDefinition owner = accessor.Parameters[0];
        string field = declaration.Properties.Select(static one => one.Argument.Value).OfType<string>().FirstOrDefault() ?? accessor.Name;
        declaration.Properties.Clear();
        declaration.Properties.Add(new(nameof(UnsafeAccessorAttribute.Name), new(bridge.Module.TypeSystem.String, field)));

        MethodDefinition real =
            HookBridge.AddMethod(accessor.DeclaringType, $"<{accessor.Name}>u__{accessor.MetadataToken.RID}", accessor.ReturnType);
        real.Parameters.Add(new(owner.Name, owner.Attributes, owner.ParameterType));
        owner.CustomAttributes.ToList().ForEach(real.Parameters[0].CustomAttributes.Add);
        real.CustomAttributes.Add(declaration);
        accessor.CustomAttributes.Remove(declaration);

        var called = new MethodReference(real.Name, real.ReturnType, StaticAccesses.SelfOf(accessor.DeclaringType))
        {
            Parameters = { new(owner.ParameterType) },
        };
        (Instruction missing, Instruction outside) = (Create(OpCodes.Pop), Create(OpCodes.Ldarg_0));
        accessor.Body = new(accessor);
        HookBridge.Append(
            accessor,
            [
                bridge.Call(Hook.IsInRun), Create(OpCodes.Brfalse, outside), .. LoadClass(owner, accessor.DeclaringType),
                Create(OpCodes.Ldstr, field), Create(OpCodes.Ldc_I8, PatchedFiles.HashOf(field)),
                bridge.Call(Hook.FindField), Create(OpCodes.Dup), Create(OpCodes.Brfalse, missing),
            ]);
        HookBridge.Append(accessor, missing, outside, Create(OpCodes.Call, called));
    }

    private Instruction[] LoadClass(ParameterDefinition owner, TypeDefinition caller)
    {
        TypeReference type = bridge.CoreType("System", "Type");
        TypeSystem types = bridge.Module.TypeSystem;
        return Find(owner, nameof(UnsafeAccessorTypeAttribute)) is not { ConstructorArguments: [{ Value: string name }] }
            ? [Create(OpCodes.Ldtoken, (owner.ParameterType as ByReferenceType)?.ElementType ?? owner.ParameterType)]
            :
            [
                Create(OpCodes.Ldstr, name), .. caller.GenericParameters.Reverse().SelectMany(Substitute), Create(OpCodes.Ldc_I4_1),
                Create(OpCodes.Call, new MethodReference("GetType", type, type) { Parameters = { new(types.String), new(types.Boolean) } }),
                Create(OpCodes.Callvirt, new MethodReference("get_TypeHandle", bridge.TypeHandle, type) { HasThis = true }),
            ];

        // The name has !0 for the first type argument of the accessor's class.
        Instruction[] Substitute(GenericParameter parameter) =>
        [
            Create(OpCodes.Ldstr, $"!{parameter.Position}"), Create(OpCodes.Ldtoken, parameter),
            Create(OpCodes.Call, new MethodReference("GetTypeFromHandle", type, type) { Parameters = { new(bridge.TypeHandle) } }),
            Create(OpCodes.Callvirt, new MethodReference("get_AssemblyQualifiedName", types.String, type) { HasThis = true }),
            Create(OpCodes.Callvirt, new MethodReference("Replace", types.String, types.String)
            {
                HasThis = true,
                Parameters = { new(types.String), new(types.String) },
            }),
        ];
    }
}
