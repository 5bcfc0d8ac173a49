// The runtime marshals a call of a simulated function itself: the stub invokes a delegate that has the signature and the marshalling
// attributes of the P/Invoke, and points to the simulator. So the simulator receives exactly what the native library would receive.

using System.Runtime.InteropServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Guest.Runtime.Libc;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Replaces the P/Invokes of one of a program's modules with stubs that ask <see cref="NativeCalls.ResolveNative"/>.</summary>
internal sealed class NativeCallStubs(ModuleDefinition module, HookType hook)
{
    private int _delegates;

    public void Insert()
    {
        foreach (MethodDefinition call in module.GetTypes().SelectMany(static type => type.Methods).Where(NeedsStub).ToList())
        {
            Replace(call);
        }
    }

    // On Linux, the runtime rejects every call with __arglist.
    private static bool NeedsStub(MethodDefinition method) =>
        method is { PInvokeInfo: { } import, CallingConvention: not MethodCallingConvention.VarArg }
        && !NativeLibraries.IsHarmless(import.Module.Name, import.EntryPoint);

    private void Replace(MethodDefinition call)
    {
        PInvokeInfo import = call.PInvokeInfo;
        bool isSimulated = NativeLibraries.Find(import.Module.Name, import.EntryPoint) is not null;
        string declaration = isSimulated ? DeclarationOf(call) : string.Empty;
        MethodDefinition? invoke = isSimulated ? AddDelegate(call) : null;
        MethodDefinition real = SystemCallStubs.MoveAway(call);
        Array.ForEach([.. real.CustomAttributes], call.CustomAttributes.Add);
        var token = new VariableDefinition(module.TypeSystem.Int32);
        call.Body.Variables.Add(token);

        ILProcessor il = call.Body.GetILProcessor();
        il.Emit(OpCodes.Ldstr, import.Module.Name);
        il.Emit(OpCodes.Ldstr, import.EntryPoint);
        il.Emit(OpCodes.Ldstr, declaration);
        il.Emit(OpCodes.Ldtoken, real);
        il.Emit(OpCodes.Ldtoken, invoke?.DeclaringType ?? module.TypeSystem.Object);
        il.Emit(OpCodes.Ldloca, token);
        il.Emit(OpCodes.Ldsfld, hook.Pointer(HookType.ResolveNative, module));
        il.Emit(OpCodes.Calli, ResolverSite());
        Instruction system = il.Create(OpCodes.Pop);
        if (invoke is not null)
        {
            il.Emit(OpCodes.Dup);
            il.Emit(OpCodes.Brfalse, system);
            il.Emit(OpCodes.Castclass, invoke.DeclaringType);
            il.Emit(OpCodes.Ldloc, token);
            SystemCallStubs.PassArguments(call, il);
            il.Emit(OpCodes.Callvirt, invoke);
            il.Emit(OpCodes.Ret);
        }

        il.Append(system);
        SystemCallStubs.CallReal(call, real, il);
    }

    private CallSite ResolverSite()
    {
        TypeSystem types = module.TypeSystem;
        TypeReference[] parameters =
        [
            types.String, types.String, types.String, module.ImportReference(typeof(RuntimeMethodHandle)),
            module.ImportReference(typeof(RuntimeTypeHandle)), new ByReferenceType(types.Int32),
        ];
        var site = new CallSite(types.Object);
        Array.ForEach(parameters, type => site.Parameters.Add(new ParameterDefinition(type)));
        return site;
    }

    /// <summary>Returns the <c>Invoke</c> method. Its first parameter is the token that identifies the function.</summary>
    private MethodDefinition AddDelegate(MethodDefinition call)
    {
        const MethodAttributes Visible = MethodAttributes.Public | MethodAttributes.HideBySig;
        var constructor = new MethodDefinition(
            ".ctor", Visible | MethodAttributes.SpecialName | MethodAttributes.RTSpecialName, module.TypeSystem.Void) { IsRuntime = true };
        constructor.Parameters.Add(new ParameterDefinition(module.TypeSystem.Object));
        constructor.Parameters.Add(new ParameterDefinition(module.TypeSystem.IntPtr));

        var invoke = new MethodDefinition("Invoke", Visible | MethodAttributes.Virtual | MethodAttributes.NewSlot, call.ReturnType)
        {
            IsRuntime = true,
        };
        invoke.MethodReturnType.MarshalInfo = AfterToken(call.MethodReturnType.MarshalInfo);
        invoke.Parameters.Add(new ParameterDefinition(module.TypeSystem.Int32));
        foreach (ParameterDefinition parameter in call.Parameters)
        {
            ParameterAttributes direction = parameter.Attributes & (ParameterAttributes.In | ParameterAttributes.Out);
            invoke.Parameters.Add(new ParameterDefinition(parameter.Name, direction, parameter.ParameterType)
            {
                MarshalInfo = AfterToken(parameter.MarshalInfo),
            });
        }

        module.Types.Add(new TypeDefinition(
            string.Empty, $"{StaticsRewriter.Prefix}NativeCall{_delegates++}", TypeAttributes.Sealed,
            module.ImportReference(typeof(MulticastDelegate)))
        {
            Methods = { constructor, invoke },
            CustomAttributes = { AttributeOf(call.PInvokeInfo) },
        });
        return invoke;
    }

    private static MarshalInfo? AfterToken(MarshalInfo? marshalling) => marshalling is ArrayMarshalInfo { SizeParameterIndex: >= 0 } array
        ? new ArrayMarshalInfo
        {
            ElementType = array.ElementType,
            Size = array.Size,
            SizeParameterIndex = array.SizeParameterIndex + (array.SizeParameterMultiplier == 0 ? 0 : 1),
            SizeParameterMultiplier = array.SizeParameterMultiplier,
        }
        : marshalling;

    private CustomAttribute AttributeOf(PInvokeInfo import)
    {
        var attribute = new CustomAttribute(
            module.ImportReference(typeof(UnmanagedFunctionPointerAttribute).GetConstructor([typeof(CallingConvention)])));
        attribute.ConstructorArguments.Add(new(module.ImportReference(typeof(CallingConvention)), (int)CallingConvention.Cdecl));
        CharSet characters = import.IsCharSetUnicode ? CharSet.Unicode : CharSet.Ansi;
        attribute.Fields.Add(new(nameof(DllImportAttribute.CharSet), new(module.ImportReference(typeof(CharSet)), (int)characters)));
        attribute.Fields.Add(new(nameof(DllImportAttribute.SetLastError), new(module.TypeSystem.Boolean, import.SupportsLastError)));
        return attribute;
    }

    /// <summary>See <see cref="NativeFunction.Accepts"/>. Without PreserveSig, the result is passed through an extra parameter.</summary>
    private static string DeclarationOf(MethodDefinition call) =>
        (call.IsPreserveSig ? KindOf(call.ReturnType) : NativeFunction.Other)
            + string.Concat(call.Parameters.Select(static parameter => KindOf(parameter.ParameterType)));

    private static char KindOf(TypeReference type)
    {
        if (type is IModifierType modified)
        {
            return KindOf(modified.ElementType);
        }

        if (type.IsPrimitive)
        {
            return type.MetadataType is MetadataType.Single or MetadataType.Double ? NativeFunction.Other
                : type.MetadataType is MetadataType.Int64 or MetadataType.UInt64 or MetadataType.IntPtr or MetadataType.UIntPtr
                    ? NativeFunction.Wide
                : NativeFunction.Narrow;
        }

        if (!type.IsValueType || type.FullName == typeof(HandleRef).FullName || type.FullName == typeof(ArrayWithOffset).FullName)
        {
            return NativeFunction.Wide;
        }

        // An enum, or a structure with one field, is passed like that field.
        return FieldsOf(type) is [var only] && !type.IsGenericInstance && only.DeclaringType.ClassSize <= sizeof(long)
            ? KindOf(only.FieldType)
            : NativeFunction.Other;
    }

    private static FieldDefinition[] FieldsOf(TypeReference type)
    {
        try
        {
            return [.. type.Resolve()?.Fields.Where(static field => !field.IsStatic) ?? []];
        }
        catch (AssemblyResolutionException)
        {
            return [];
        }
    }
}
