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
        HookBridge.Append(call, [
            Create(OpCodes.Ldtoken, call.DeclaringType), Create(OpCodes.Ldstr, real.PInvokeInfo.Module.Name),
            Create(OpCodes.Ldstr, function), .. call.HasParameters ? Load(call, call.Parameters[0]) : [Create(OpCodes.Ldnull)],
            bridge.Call(Hook.CallNative), Create(OpCodes.Brfalse, native), .. Answer(call, function)]);
        Instruction[] invoke = [native, .. call.Parameters.Select(static one => Create(OpCodes.Ldarg, one)), Create(OpCodes.Call, real)];
        if (function.StartsWith("sqlite3_", StringComparison.Ordinal))
        {
            AppendWithExit(call, invoke);
        }
        else
        {
            HookBridge.Append(call, invoke);
        }
    }

    // A thread can wait inside SQLite, so the run must know when it has left: try { invoke } finally { LeaveSqlite(); }
    private void AppendWithExit(MethodDefinition call, Instruction[] invoke)
    {
        VariableDefinition[] result = call.ReturnType.MetadataType == MetadataType.Void ? [] : [new(call.ReturnType)];
        Array.ForEach(result, call.Body.Variables.Add);
        (Instruction exit, Instruction end) = (bridge.Call(Hook.LeaveSqlite), Create(OpCodes.Nop));
        HookBridge.Append(call, [
            .. invoke, .. result.Select(static one => Create(OpCodes.Stloc, one)), Create(OpCodes.Leave, end),
            exit, Create(OpCodes.Endfinally), end, .. result.Select(static one => Create(OpCodes.Ldloc, one))]);
        call.Body.ExceptionHandlers.Add(
            new(ExceptionHandlerType.Finally) { TryStart = invoke[0], TryEnd = exit, HandlerStart = exit, HandlerEnd = end });
    }

    private List<Instruction> Answer(MethodDefinition call, string function)
    {
        bool isVoid = call.ReturnType.MetadataType == MetadataType.Void;
        TypeReference? result = isVoid ? _types.Void : BoxOf(call.ReturnType);
        List<Instruction> code =
            [Create(OpCodes.Ldstr, function), Create(OpCodes.Ldc_I4, call.Parameters.Count), Create(OpCodes.Newarr, _types.Object)];
        foreach (ParameterDefinition one in call.Parameters)
        {
            code.AddRange([Create(OpCodes.Dup), Create(OpCodes.Ldc_I4, one.Index), .. Load(call, one), Create(OpCodes.Stelem_Ref)]);
        }

        // The run answers only with nothing, a number or a handle. It refuses any other result, and then does not return.
        code.AddRange(Create(OpCodes.Ldtoken, result ?? _types.Object), bridge.Call(Hook.AnswerNative));
        return [.. code, isVoid ? Create(OpCodes.Pop) : result is null ? Create(OpCodes.Throw) : Create(OpCodes.Unbox_Any, result)];
    }

    // Other structs may not be boxable, and no simulated function needs them.
    private TypeReference? BoxOf(TypeReference type) => type.IsPointer || type.IsFunctionPointer ? _types.IntPtr
        : type.IsPrimitive || type is { IsValueType: false, IsByReference: false } and not IModifierType
            || type is TypeDefinition { IsEnum: true } ? type : null;

    private Instruction[] Load(MethodDefinition call, ParameterDefinition parameter)
    {
        // A reference to a number is passed as its address.
        if (parameter.ParameterType is ByReferenceType { ElementType.IsPrimitive: true } reference)
        {
            var pinned = new VariableDefinition(new PinnedType(reference));
            call.Body.Variables.Add(pinned);
            call.Body.InitLocals = true;
            return [Create(OpCodes.Ldarg, parameter), Create(OpCodes.Stloc, pinned), Create(OpCodes.Ldloc, pinned), Create(OpCodes.Conv_I),
                Create(OpCodes.Box, _types.IntPtr)];
        }

        return BoxOf(parameter.ParameterType) is { } box ? [Create(OpCodes.Ldarg, parameter), Create(OpCodes.Box, box)]
            : [Create(OpCodes.Ldnull)];
    }
}
