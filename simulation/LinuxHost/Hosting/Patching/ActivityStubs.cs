// An ActivityListener would make a program create activities that it otherwise omits, and send their ids to other programs. These calls
// only observe.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Patching;

/// <summary>Notifies the simulator of the activities that end, and of those that do not start because they have no listener.</summary>
internal sealed class ActivityStubs(ModuleDefinition module, HookType hook)
{
    public const string File = "System.Diagnostics.DiagnosticSource.dll";
    private const string Source = "System.Diagnostics.ActivitySource";

    /// <summary>Returns the members that this version of the framework lacks.</summary>
    public IReadOnlyList<string> Apply()
    {
        MethodDefinition[] methods = [.. module.GetType(Source)?.Methods ?? []];
        MethodDefinition? stop = Array.Find(methods, static method => method is { Name: "NotifyActivityStop", Parameters.Count: 1 });
        MethodDefinition? create = Array.Find(methods, static method => method.Name == "CreateActivity" && StartFlagOf(method) is not null);
        if (stop is null || create is null)
        {
            return [stop is null ? $"{Source}.NotifyActivityStop" : $"{Source}.CreateActivity"];
        }

        stop.Body.SimplifyMacros();
        ILProcessor il = stop.Body.GetILProcessor();
        il.Precede(stop.Body.Instructions[0], Notify(il, ProcessCall.StopActivity, il.Create(OpCodes.Nop)));
        stop.Body.OptimizeMacros();

        create.Body.SimplifyMacros();
        il = create.Body.GetILProcessor();
        foreach (Instruction end in create.Body.Instructions.Where(static one => one.OpCode == OpCodes.Ret).ToArray())
        {
            Instruction done = il.Create(OpCodes.Nop);
            il.Precede(
                end,
                [
                    il.Create(OpCodes.Dup), il.Create(OpCodes.Brtrue, done),
                    il.Create(OpCodes.Ldarg, StartFlagOf(create)), il.Create(OpCodes.Brfalse, done),
                    .. Notify(il, ProcessCall.SkipActivity, done),
                ]);
        }

        create.Body.OptimizeMacros();
        return [];
    }

    private static ParameterDefinition? StartFlagOf(MethodDefinition method) =>
        method.Parameters.FirstOrDefault(static parameter => parameter.Name == "startIt");

    /// <summary>Passes the source and the first argument, once the pointer is set. The code ends with <paramref name="done"/>.</summary>
    private Instruction[] Notify(ILProcessor il, ProcessCall call, Instruction done)
    {
        TypeReference any = module.TypeSystem.Object;
        var site = new CallSite(any) { Parameters = { new(module.TypeSystem.Int32), new(any), new(any), new(any) } };
        FieldReference pointer = hook.Pointer(HookType.Process, module);
        return
        [
            il.Create(OpCodes.Ldsfld, pointer), il.Create(OpCodes.Brfalse, done),
            il.Create(OpCodes.Ldc_I4, (int)call), il.Create(OpCodes.Ldarg_0), il.Create(OpCodes.Ldarg_1), il.Create(OpCodes.Ldnull),
            il.Create(OpCodes.Ldsfld, pointer), il.Create(OpCodes.Calli, site), il.Create(OpCodes.Pop), done,
        ];
    }
}
