// Every effect on the real computer ends in a P/Invoke. So each one first asks the run, unless harmless-functions.txt lists it:
//
//     static R Call(a, b) => CallNative(typeof(Owner), library, function, a) ? (R)AnswerNative(function, [a, b], typeof(R)) : Real(a, b);

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Interception.Native;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Makes the P/Invokes of a module ask the run first.</summary>
internal sealed class NativeGuards(HookBridge bridge)
{
    private readonly TypeSystem _types = bridge.Module.TypeSystem;

    /// <param name="assembly">The name of the caller's assembly.</param>
    /// <param name="library">The library, as the P/Invoke names it.</param>
    /// <param name="function">The entry point.</param>
    public static bool IsNeeded(string assembly, string library, string function) => !Harmless.Allows(assembly, library, function);

    public void Insert()
    {
        foreach (MethodDefinition call in bridge.Module.GetTypes().SelectMany(static type => type.Methods).ToArray())
        {
            if (call.PInvokeInfo is { } import && IsNeeded(bridge.Module.Assembly.Name.Name, import.Module.Name, import.EntryPoint)
                && call.CallingConvention != MethodCallingConvention.VarArg)
            {
                Guard(call, MoveImport(call));
            }
        }
    }

    // The callers keep their method, and a new one becomes the P/Invoke.
    private static MethodDefinition MoveImport(MethodDefinition call)
    {
        var real = new MethodDefinition($"<{call.Name}>n__{call.MetadataToken.RID}", call.Attributes, call.ReturnType)
        {
            ImplAttributes = call.ImplAttributes,
            PInvokeInfo = call.PInvokeInfo,
            IsPrivate = true,
        };
        real.MethodReturnType.MarshalInfo = call.MethodReturnType.MarshalInfo;
        foreach (ParameterDefinition parameter in call.Parameters)
        {
            ParameterAttributes attributes = parameter.Attributes & ~(ParameterAttributes.HasDefault | ParameterAttributes.Optional);
            real.Parameters.Add(new(parameter.Name, attributes, parameter.ParameterType) { MarshalInfo = parameter.MarshalInfo });
        }

        call.CustomAttributes.ToList().ForEach(real.CustomAttributes.Add);
        call.CustomAttributes.Clear();
        (call.PInvokeInfo, call.IsPInvokeImpl, call.ImplAttributes) = (null, false, MethodImplAttributes.IL);
        call.Body = new(call);
        call.DeclaringType.Methods.Add(real);
        return real;
    }

    private void Guard(MethodDefinition call, MethodDefinition real)
    {
        string function = real.PInvokeInfo.EntryPoint;
        Instruction native = Create(OpCodes.Nop);
        TypeReference? result = call.ReturnType.MetadataType == MetadataType.Void ? null : BoxOf(call.ReturnType);
        Instruction[] ask =
        [
            Create(OpCodes.Ldtoken, call.DeclaringType), Create(OpCodes.Ldstr, real.PInvokeInfo.Module.Name),
                Create(OpCodes.Ldstr, function),
            .. call.HasParameters ? Load(call.Parameters[0]) : [Create(OpCodes.Ldnull)], bridge.Call(Hook.CallNative),
        ];

        // The run answers only functions that return a number or a handle. For others, it ends in CallNative, or lets the call happen.
        if (result is null)
        {
            Array.ForEach([.. ask, Create(OpCodes.Pop)], call.Body.Instructions.Add);
        }
        else
        {
            HookBridge.Append(call, [.. ask, Create(OpCodes.Brfalse, native), .. Answer(call, function, result)]);
        }

        HookBridge.Append(call, [native, .. call.Parameters.Select(static one => Create(OpCodes.Ldarg, one)), Create(OpCodes.Call, real)]);
    }

    private List<Instruction> Answer(MethodDefinition call, string function, TypeReference result)
    {
        var arguments = new VariableDefinition(new ArrayType(_types.Object));
        call.Body.Variables.Add(arguments);
        List<Instruction> code =
            [Create(OpCodes.Ldc_I4, call.Parameters.Count), Create(OpCodes.Newarr, _types.Object), Create(OpCodes.Stloc, arguments)];
        Instruction[] Element(ParameterDefinition one) => [Create(OpCodes.Ldloc, arguments), Create(OpCodes.Ldc_I4, one.Index)];
        code.AddRange(call.Parameters.SelectMany(one => (Instruction[])[.. Element(one), .. Load(one), Create(OpCodes.Stelem_Ref)]));
        code.AddRange(Create(OpCodes.Ldstr, function), Create(OpCodes.Ldloc, arguments), Create(OpCodes.Ldtoken, result),
            bridge.Call(Hook.AnswerNative));

        // An output parameter receives an address.
        foreach (ParameterDefinition output in call.Parameters.Where(static one => one.ParameterType.FullName == "System.IntPtr&"))
        {
            code.AddRange([Create(OpCodes.Ldarg, output), .. Element(output), Create(OpCodes.Ldelem_Ref)]);
            code.AddRange(Create(OpCodes.Unbox_Any, _types.IntPtr), Create(OpCodes.Stind_I));
        }

        return [.. code, Create(OpCodes.Unbox_Any, result)];
    }

    // Other structs may not be boxable, and no simulated function needs them.
    private TypeReference? BoxOf(TypeReference type) => type.IsPointer ? _types.IntPtr
        : type.IsPrimitive || type is { IsValueType: false, IsByReference: false, IsFunctionPointer: false } and not IModifierType
            || type is TypeDefinition { IsEnum: true } ? type : null;

    private Instruction[] Load(ParameterDefinition parameter) => BoxOf(parameter.ParameterType) is not { } box ? [Create(OpCodes.Ldnull)]
        : [Create(OpCodes.Ldarg, parameter), Create(OpCodes.Box, box)];
}
