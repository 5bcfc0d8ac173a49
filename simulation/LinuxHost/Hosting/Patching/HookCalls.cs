using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Hosting.Patching;

/// <summary>Creates the calls with which patched code notifies the simulator.</summary>
internal static class HookCalls
{
    /// <summary>
    /// Creates code that calls the simulator with the object that <paramref name="subject"/> loads, and discards the result.
    /// </summary>
    public static Instruction[] Notify(this ILProcessor il, HookType hook, ThreadCall call, params Instruction[] subject) =>
        il.Notify(hook, call, Timeout.Infinite, subject);

    /// <summary>The same with a number in place of the call's milliseconds.</summary>
    public static Instruction[] Notify(this ILProcessor il, HookType hook, ThreadCall call, int number, params Instruction[] subject)
    {
        ModuleDefinition module = il.Body.Method.Module;
        var site = new CallSite(module.TypeSystem.Int32);
        site.Parameters.Add(new ParameterDefinition(module.TypeSystem.Int32));
        site.Parameters.Add(new ParameterDefinition(module.TypeSystem.Object));
        site.Parameters.Add(new ParameterDefinition(module.TypeSystem.Int32));
        return
        [
            il.Create(OpCodes.Ldc_I4, (int)call), .. subject,
            number == Timeout.Infinite ? il.Create(OpCodes.Ldc_I4_M1) : il.Create(OpCodes.Ldc_I4, number),
            il.Create(OpCodes.Ldsfld, hook.Pointer(HookType.Threading, module)), il.Create(OpCodes.Calli, site), il.Create(OpCodes.Pop),
        ];
    }
}
