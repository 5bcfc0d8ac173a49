using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.Hosting.Patching;

/// <summary>Replaces P/Invokes with stubs that call the simulator first. The original P/Invoke moves to a separate method.</summary>
internal sealed class SystemCallStubs(HookType hook)
{
    public const string RealSuffix = "$real";

    /// <summary>Receives whether to count allocations for the program from now on, and returns the previous setting.</summary>
    public const string CountAllocations = "CountAllocations";

    /// <summary>The stub calls the handler, which either returns a result or defers to the operating system.</summary>
    public void AskHandler(MethodDefinition call, string handler)
    {
        MethodDefinition real = MoveAway(call);
        FieldReference pointer = hook.Pointer(handler, call.Module);
        var isReal = new VariableDefinition(call.Module.TypeSystem.Boolean);
        var counts = new VariableDefinition(call.Module.TypeSystem.Boolean);
        call.Body.Variables.Add(isReal);
        call.Body.Variables.Add(counts);

        ILProcessor il = call.Body.GetILProcessor();
        Instruction system = il.Create(OpCodes.Nop);
        Instruction unset = IsSeed(handler) ? il.Create(OpCodes.Nop) : system;
        il.Emit(OpCodes.Ldsfld, pointer);
        il.Emit(OpCodes.Brfalse, unset);
        SwapCounting(il, counts);
        PassArguments(call, il);
        il.Emit(OpCodes.Ldloca, isReal);
        il.Emit(OpCodes.Ldsfld, pointer);
        il.Emit(OpCodes.Calli, HandlerSite(call));
        SwapCounting(il, counts);
        ReturnUnlessReal(call, il, isReal, system);
        if (unset != system)
        {
            il.Append(unset);
            FillWithConstant(call, il);
        }

        il.Append(system);
        CallReal(call, real, il);
    }

    /// <summary>For calls without a handler: the stub lets the simulator end the run instead of allowing the call.</summary>
    public void AskRefuse(MethodDefinition call)
    {
        string entryPoint = call.PInvokeInfo.EntryPoint;
        MethodDefinition real = MoveAway(call);
        FieldReference pointer = hook.Pointer(HookType.Refuse, call.Module);
        var site = new CallSite(call.Module.TypeSystem.Void);
        site.Parameters.Add(new ParameterDefinition(call.Module.TypeSystem.String));

        ILProcessor il = call.Body.GetILProcessor();
        Instruction system = il.Create(OpCodes.Nop);
        il.Emit(OpCodes.Ldsfld, pointer);
        il.Emit(OpCodes.Brfalse, system);
        il.Emit(OpCodes.Ldstr, entryPoint);
        il.Emit(OpCodes.Ldsfld, pointer);
        il.Emit(OpCodes.Calli, site);
        il.Append(system);
        CallReal(call, real, il);
    }

    private void SwapCounting(ILProcessor il, VariableDefinition counts)
    {
        FieldReference pointer = hook.Pointer(CountAllocations, il.Body.Method.Module);
        Instruction done = il.Create(OpCodes.Nop);
        il.Emit(OpCodes.Ldsfld, pointer);
        il.Emit(OpCodes.Brfalse, done);
        il.Emit(OpCodes.Ldloc, counts);
        il.Emit(OpCodes.Ldsfld, pointer);
        il.Emit(OpCodes.Calli, new CallSite(counts.VariableType) { Parameters = { new(counts.VariableType) } });
        il.Emit(OpCodes.Stloc, counts);
        il.Append(done);
    }

    /// <summary>The runtime draws the seed of string hashes before the simulator can set a field.</summary>
    private static bool IsSeed(string handler) => handler.EndsWith("SecureRandomBytes", StringComparison.Ordinal);

    /// <summary>Moves the P/Invoke to a new method, and gives the original method an empty IL body.</summary>
    public static MethodDefinition MoveAway(MethodDefinition call)
    {
        var real = new MethodDefinition(call.Name + RealSuffix, call.Attributes, call.ReturnType)
        {
            ImplAttributes = call.ImplAttributes,
            PInvokeInfo = call.PInvokeInfo,
        };
        real.MethodReturnType.MarshalInfo = call.MethodReturnType.MarshalInfo;
        foreach (ParameterDefinition parameter in call.Parameters)
        {
            real.Parameters.Add(new ParameterDefinition(parameter.Name, parameter.Attributes, parameter.ParameterType)
            {
                MarshalInfo = parameter.MarshalInfo,
            });
        }

        // These attributes describe the native call, so they move with it.
        foreach (CustomAttribute attribute in call.CustomAttributes)
        {
            real.CustomAttributes.Add(attribute);
        }

        call.CustomAttributes.Clear();
        call.DeclaringType.Methods.Add(real);
        call.PInvokeInfo = null;
        call.IsPInvokeImpl = false;
        call.ImplAttributes = MethodImplAttributes.IL;
        call.Body = new MethodBody(call) { InitLocals = true };
        return real;
    }

    private static CallSite HandlerSite(MethodDefinition call)
    {
        var site = new CallSite(call.ReturnType);
        foreach (ParameterDefinition parameter in call.Parameters)
        {
            site.Parameters.Add(new ParameterDefinition(parameter.ParameterType));
        }

        site.Parameters.Add(new ParameterDefinition(new ByReferenceType(call.Module.TypeSystem.Boolean)));
        return site;
    }

    public static void PassArguments(MethodDefinition call, ILProcessor il)
    {
        foreach (ParameterDefinition parameter in call.Parameters)
        {
            il.Emit(OpCodes.Ldarg, parameter);
        }
    }

    private static void ReturnUnlessReal(MethodDefinition call, ILProcessor il, VariableDefinition isReal, Instruction system)
    {
        if (call.ReturnType.MetadataType == MetadataType.Void)
        {
            il.Emit(OpCodes.Ldloc, isReal);
            il.Emit(OpCodes.Brtrue, system);
        }
        else
        {
            var answer = new VariableDefinition(call.ReturnType);
            call.Body.Variables.Add(answer);
            il.Emit(OpCodes.Stloc, answer);
            il.Emit(OpCodes.Ldloc, isReal);
            il.Emit(OpCodes.Brtrue, system);
            il.Emit(OpCodes.Ldloc, answer);
        }

        il.Emit(OpCodes.Ret);
    }

    /// <summary>For a call that takes a buffer and its length, and returns nothing or 0.</summary>
    private static void FillWithConstant(MethodDefinition call, ILProcessor il)
    {
        const int AnyByte = 0x5A;
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Ldc_I4, AnyByte);
        il.Emit(OpCodes.Ldarg_1);
        il.Emit(OpCodes.Initblk);
        if (call.ReturnType.MetadataType != MetadataType.Void)
        {
            il.Emit(OpCodes.Ldc_I4_0);
        }

        il.Emit(OpCodes.Ret);
    }

    public static void CallReal(MethodDefinition call, MethodDefinition real, ILProcessor il)
    {
        PassArguments(call, il);
        il.Emit(OpCodes.Call, real);
        il.Emit(OpCodes.Ret);
        call.Body.OptimizeMacros();
    }
}
