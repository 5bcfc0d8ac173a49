using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator the calls of what tests put in the place of servers: fakes, mocks and the InMemory provider.</summary>
internal sealed class FakePoints(ModuleDefinition module, HookType hook)
{
    public void Insert(bool isPackage)
    {
        if (isPackage)
        {
            PatchPackage();
            return;
        }

        bool hasTests = module.AssemblyReferences.Any(static used => TestFrameworks.MarksTests(used.Name));
        foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            if (hasTests && FakedName(method) is { } name)
            {
                Show([method], ThreadCall.CallFake, il => [il.Create(OpCodes.Ldstr, name)]);
            }

            ShowTransactions(method.Body);
        }
    }

    // A TransactionScope does not reach the InMemory provider, and a program that asks for its provider may omit the transaction.
    private static bool ExpectsTransaction(Instruction instruction) => instruction.Operand
        is MethodReference { Name: ".ctor", DeclaringType.Name: "TransactionScope" }
        or MethodReference { Name: "get_ProviderName", DeclaringType.Name: "DatabaseFacade" }
        or MethodReference { ReturnType.Name: nameof(Boolean), Parameters: [{ ParameterType.Name: "DatabaseFacade" }] };

    // A class that extends a working one is no fake.
    private static TypeReference[] AbstractBaseOf(TypeDefinition type)
    {
        try
        {
            return type.BaseType?.Resolve() is { IsAbstract: true } ? [type.BaseType] : [];
        }
        catch (AssemblyResolutionException)
        {
            return [];
        }
    }

    private string? FakedName(MethodDefinition method)
    {
        if (method is not { IsVirtual: true, IsSpecialName: false, Name: not ("Dispose" or "DisposeAsync") })
        {
            return null;
        }

        IEnumerable<TypeReference> contracts = method.IsNewSlot
            ? method.DeclaringType.Interfaces.Select(static one => one.InterfaceType)
            : AbstractBaseOf(method.DeclaringType);
        string[] parameters = [.. method.Parameters.Select(static one => one.ParameterType.Name)];
        return contracts.Where(type => type.Scope != module)
            .Select(type => Fakes.NameOf(type.Namespace, type.Name, method.Name, method.ReturnType.FullName, parameters))
            .FirstOrDefault(static name => name is not null);
    }

    private void PatchPackage()
    {
        Func<ILProcessor, Instruction[]> self = static il => [il.Create(OpCodes.Ldarg_0)];
        Show(HookedMethods.In(module, TestHooks.Proceed), ThreadCall.CallFake, self);
        Show(HookedMethods.In(module, DataHooks.Save, DataHooks.SaveAsync), ThreadCall.SaveContext, self);
        Show(
            HookedMethods.In(module, DataHooks.StoreCalls), ThreadCall.UseMemoryStore,
            static il => il.NewArray([[il.Create(OpCodes.Ldarg_0)], [il.Create(OpCodes.Ldarg_1)]]));
        Show(HookedMethods.In(module, DataHooks.Begins), ThreadCall.ExpectTransaction, self);
    }

    private void Show(MethodDefinition[] methods, ThreadCall call, Func<ILProcessor, Instruction[]> subject)
    {
        foreach (MethodDefinition method in methods)
        {
            ILProcessor il = method.Body.GetILProcessor();
            CodeInsertion.InsertFirst(method, _ => il.Notify(hook, call, subject(il)));
        }
    }

    private void ShowTransactions(MethodBody body)
    {
        if (body.Instructions.Where(ExpectsTransaction).Where(static one => one.OpCode.FlowControl == FlowControl.Call).ToArray()
            is [_, ..] places)
        {
            ILProcessor il = body.GetILProcessor();
            body.SimplifyMacros();
            Array.ForEach(places, place => il.Precede(place, il.Notify(hook, ThreadCall.ExpectTransaction, il.Create(OpCodes.Ldnull))));
            body.UseShortForms();
        }
    }
}
