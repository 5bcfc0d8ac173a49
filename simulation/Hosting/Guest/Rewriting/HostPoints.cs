using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Rewriting;

/// <summary>Shows the simulator where a package starts or stops the host of a test, or takes a connection to a database.</summary>
internal sealed class HostPoints(ModuleDefinition module, HookType hook)
{
    public void Insert()
    {
        TypeDefinition? factory = module.GetType("Microsoft.AspNetCore.Mvc.Testing.WebApplicationFactory`1");
        foreach (MethodDefinition start in MethodsOf(factory, "ConfigureHostBuilder"))
        {
            ShowEntry(start, ThreadCall.BeginHost);
            ShowReturns(start, ThreadCall.EndHost);
        }

        foreach (MethodDefinition stop in MethodsOf(module.GetType("Microsoft.AspNetCore.TestHost.TestServer"), "StopAsync"))
        {
            ShowEntry(stop, ThreadCall.StopServer);
        }

        IEnumerable<TypeDefinition> connections = module.Types.Where(static type => type.BaseType?.Name == "DbConnection");
        foreach (MethodDefinition open in connections.SelectMany(static type => MethodsOf(type, "Open", "OpenAsync")))
        {
            ShowEntry(open, ThreadCall.OpenConnection);
        }
    }

    private static IEnumerable<MethodDefinition> MethodsOf(TypeDefinition? type, params string[] names) =>
        type?.Methods.Where(method => method is { HasBody: true, HasThis: true } && names.Contains(method.Name.Split('.')[^1])) ?? [];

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
