using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator where a package starts or stops the host of a test, connects to a database, or hashes a password.</summary>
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

        foreach (MethodDefinition salt in module.Types.SelectMany(static type => type.Methods).Where(ChoosesHashCost))
        {
            OfferCheapHash(salt);
        }
    }

    // Several packages have this method. Without it, generated logins are only slower, so it needs no hook.
    private static bool ChoosesHashCost(MethodDefinition method) => method is
    {
        Name: "GenerateSalt", IsStatic: true, DeclaringType.Namespace: "BCrypt.Net",
        Parameters: [{ ParameterType.Name: nameof(Int32) }, ..],
    };

    // The cost is a part of each hash, so the existing ones stay valid.
    private void OfferCheapHash(MethodDefinition method)
    {
        const int LowestCost = 4;
        ILProcessor il = method.Body.GetILProcessor();
        CodeInsertion.InsertFirst(method, first =>
        [
            .. il.Notify(hook, ThreadCall.ChooseHashCost, il.Create(OpCodes.Ldnull))[..^1], il.Create(OpCodes.Ldc_I4_0),
            il.Create(OpCodes.Blt, first),
            il.Create(OpCodes.Ldc_I4, LowestCost), il.Create(OpCodes.Starg, method.Parameters[0]),
        ]);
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

        method.Body.UseShortForms();
    }
}
