using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator which of the user's methods a run executes.</summary>
internal static class MethodPoints
{
    public static void Insert(ModuleDefinition module, HookType hook)
    {
        // The runtime supplies the code of an [UnsafeAccessor] method, so its body is empty.
        IEnumerable<MethodDefinition> methods = module.GetTypes().SelectMany(static type => type.Methods);
        foreach (MethodDefinition method in methods.Where(static one => one is { HasBody: true, Body.Instructions.Count: > 0 }))
        {
            ILProcessor il = method.Body.GetILProcessor();
            CodeInsertion.InsertFirst(method, _ =>
                il.Notify(hook, ThreadCall.EnterMethod, MethodNumber.Of(method), il.Create(OpCodes.Ldnull)));
        }
    }
}
