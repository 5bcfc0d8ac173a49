using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator which of the user's methods a run executes.</summary>
internal static class MethodPoints
{
    public static void Insert(ModuleDefinition module, HookType hook)
    {
        foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            ILProcessor il = method.Body.GetILProcessor();
            CodeInsertion.InsertFirst(method, _ =>
                il.Notify(hook, ThreadCall.EnterMethod, MethodNumber.Of(method), il.Create(OpCodes.Ldnull)));
        }
    }
}
