// The runtime generates the code of a method with UnsafeAccessorAttribute, so StaticsRewriter cannot insert its check there. An accessor
// of a static field therefore becomes:
//
//     static ref int Count(Owner owner) { ref int field = ref Original(owner); UsedStatics.UseType(typeof(Owner)); return ref field; }
//
// UnsafeAccessorTypeAttribute gives the owner as a name, which only the running program can resolve. An added type, the alias, then stands
// for the owner. It has the name as a constant, and the accessor's type parameters under the names that may occur in it: !0, !!0 and so on.

using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Makes the unsafe accessors of static fields initialize the types that own those fields.</summary>
internal sealed class FieldAccessors(ModuleDefinition module, HookType hook)
{
    public const string AliasPrefix = $"{StaticsRewriter.Prefix}Alias";
    public const string OwnerName = "OwnerName";

    private const GenericParameterAttributes AllowsRefStruct =
        (GenericParameterAttributes)System.Reflection.GenericParameterAttributes.AllowByRefLike;

    /// <summary>Returns false if the module has no such accessor.</summary>
    public bool Wrap()
    {
        List<MethodDefinition> accessors = [.. module.GetTypes().SelectMany(static type => type.Methods).Where(AccessesStaticField)];
        accessors.ForEach(Wrap);
        return accessors.Count > 0;
    }

    private static bool AccessesStaticField(MethodDefinition method) =>
        method is { RVA: 0, IsStatic: true, HasBody: true, Parameters.Count: 1 }
        && Find<UnsafeAccessorAttribute>(method)?.ConstructorArguments is [{ Value: (int)UnsafeAccessorKind.StaticField }];

    private static CustomAttribute? Find<T>(ICustomAttributeProvider member) =>
        member.CustomAttributes.FirstOrDefault(static attribute => attribute.AttributeType.FullName == typeof(T).FullName);

    private static MethodReference CallOf(MethodDefinition copy, MethodDefinition caller)
    {
        var called = new MethodReference(copy.Name, copy.ReturnType, StaticsRewriter.SelfOf(copy.DeclaringType));
        called.Parameters.Add(new ParameterDefinition(copy.Parameters[0].ParameterType));
        if (!caller.HasGenericParameters)
        {
            return called;
        }

        var instance = new GenericInstanceMethod(called);
        foreach (GenericParameter parameter in caller.GenericParameters)
        {
            called.GenericParameters.Add(new GenericParameter(called));
            instance.GenericArguments.Add(parameter);
        }

        return instance;
    }

    private static void CopyTypeParameters(MethodDefinition from, MethodDefinition to)
    {
        foreach (GenericParameter original in from.GenericParameters)
        {
            var copy = new GenericParameter(original.Name, to) { Attributes = original.Attributes };
            foreach (GenericParameterConstraint constraint in original.Constraints)
            {
                copy.Constraints.Add(new GenericParameterConstraint(constraint.ConstraintType));
            }

            to.GenericParameters.Add(copy);
        }
    }

    // The copy is called first, so that the runtime reports a missing type or field as usual.
    private void Wrap(MethodDefinition accessor)
    {
        MethodDefinition copy = AddCopy(accessor);
        accessor.Body = new MethodBody(accessor);
        ILProcessor il = accessor.Body.GetILProcessor();
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Call, CallOf(copy, accessor));
        StaticsRewriter.EmitUse(il, hook, CoreStateStubs.UseType, OwnerOf(accessor));
        il.Emit(OpCodes.Pop);
        il.Emit(OpCodes.Ret);
    }

    private MethodDefinition AddCopy(MethodDefinition accessor)
    {
        string name = $"{StaticsRewriter.Prefix}Access{accessor.MetadataToken.RID}";
        var copy = new MethodDefinition(name, MethodAttributes.Private | MethodAttributes.Static, accessor.ReturnType);
        accessor.DeclaringType.Methods.Add(copy);
        CopyTypeParameters(accessor, copy);

        ParameterDefinition owner = accessor.Parameters[0];
        copy.Parameters.Add(new ParameterDefinition(owner.Name, ParameterAttributes.None, owner.ParameterType));
        Array.ForEach([.. owner.CustomAttributes], copy.Parameters[0].CustomAttributes.Add);
        Array.ForEach([.. accessor.MethodReturnType.CustomAttributes], copy.MethodReturnType.CustomAttributes.Add);

        // By default, the name of the method is that of the field.
        CustomAttribute original = Find<UnsafeAccessorAttribute>(accessor)!;
        object field = original.Properties is [{ Argument.Value: string given }] ? given : accessor.Name;
        copy.CustomAttributes.Add(new CustomAttribute(original.Constructor)
        {
            ConstructorArguments = { original.ConstructorArguments[0] },
            Properties = { new(nameof(UnsafeAccessorAttribute.Name), new(module.TypeSystem.String, field)) },
        });
        return copy;
    }

    private TypeReference OwnerOf(MethodDefinition accessor)
    {
        ParameterDefinition owner = accessor.Parameters[0];
        if (Find<UnsafeAccessorTypeAttribute>(owner)?.ConstructorArguments is [{ Value: string name }])
        {
            return AddAlias(accessor, name);
        }

        return owner.ParameterType is ByReferenceType reference ? reference.ElementType : owner.ParameterType;
    }

    private TypeReference AddAlias(MethodDefinition accessor, string owner)
    {
        const FieldAttributes Constant = FieldAttributes.Public | FieldAttributes.Static | FieldAttributes.Literal;
        string name = $"{AliasPrefix}{accessor.MetadataToken.RID}";
        var alias = new TypeDefinition(string.Empty, name, TypeAttributes.Abstract | TypeAttributes.Sealed, module.TypeSystem.Object);
        alias.Fields.Add(new FieldDefinition(OwnerName, Constant, module.TypeSystem.String) { HasDefault = true, Constant = owner });
        module.Types.Add(alias);

        GenericParameter[] parameters = [.. accessor.DeclaringType.GenericParameters, .. accessor.GenericParameters];
        foreach (GenericParameter parameter in parameters)
        {
            string marks = parameter.Type == GenericParameterType.Method ? "!!" : "!";
            alias.GenericParameters.Add(new GenericParameter($"{marks}{parameter.Position}", alias) { Attributes = AllowsRefStruct });
        }

        return parameters is [] ? alias : alias.MakeGenericInstanceType([.. parameters]);
    }
}
