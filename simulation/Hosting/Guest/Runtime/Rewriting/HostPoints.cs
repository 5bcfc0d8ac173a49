using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator where a package starts or stops the host of a test, or takes a connection to a database.</summary>
internal sealed class HostPoints(ModuleDefinition module, HookType hook)
{
    public void Insert()
    {
        foreach (MethodDefinition start in HookedMethods.In(module, WebHooks.StartHost))
        {
            ShowEntry(start, ThreadCall.BeginHost);
            ShowReturns(start, ThreadCall.EndHost);
        }

        foreach (MethodDefinition stop in HookedMethods.In(module, WebHooks.StopServer))
        {
            ShowEntry(stop, ThreadCall.StopServer);
        }

        foreach (MethodDefinition open in module.Types.SelectMany(static type => type.Methods).Where(OpensConnection))
        {
            ShowEntry(open, ThreadCall.OpenConnection);
        }
    }

    // The connection of any provider counts, not only those that the hooks name.
    private static bool OpensConnection(MethodDefinition method) => method is { HasBody: true, HasThis: true }
        && Array.Exists(DataHooks.Opens, open => open.BaseType == method.DeclaringType.BaseType?.Name && open.IsNameOf(method.Name));

    private void ShowEntry(MethodDefinition method, ThreadCall call)
    {
        ILProcessor il = method.Body.GetILProcessor();
        CodeInsertion.InsertFirst(method, _ => il.Notify(hook, call, il.Create(OpCodes.Ldarg_0)));
    }

    private void ShowReturns(MethodDefinition method, ThreadCall call)
    {
        ILProcessor il = method.Body.GetILProcessor();
        method.Body.SimplifyMacros();
        foreach (Instruction exit in method.Body.Instructions.Where(static one => one.OpCode == OpCodes.Ret).ToArray())
        {
            il.Precede(exit, il.Notify(hook, call, il.Create(OpCodes.Ldnull)));
        }

        method.Body.OptimizeMacros();
    }
}
