using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

// The provider is rewritten and not its callers, so calls from packages and by reflection are covered too. Each inserted piece is:
//
//     if (AppContext.GetData(key) is Func<object, object, object> exchange) argument = (T)exchange(firstArgument, argument);
//
// A process without these delegates runs the original code, and no assembly gets a reference that a scan of all types would follow.
/// <summary>Lets the simulator exchange the arguments with which an application configures SQL Server.</summary>
internal sealed class SqlServerPoints(ModuleDefinition module)
{
    public const string Begin = "SimGraph.SqlServer.Begin";
    public const string End = "SimGraph.SqlServer.End";
    public const string ConnectionString = "SimGraph.SqlServer.ConnectionString";

    public void Insert()
    {
        foreach (MethodDefinition use in HookedMethods.In(module, SqlServerHooks.Configure).Where(static one => !one.HasGenericParameters))
        {
            ILProcessor il = use.Body.GetILProcessor();
            use.Body.SimplifyMacros();
            foreach (Instruction exit in use.Body.Instructions.Where(static one => one.OpCode == OpCodes.Ret).ToArray())
            {
                // The method returns its first argument.
                il.Precede(exit, [il.Create(OpCodes.Pop), .. Exchange(End, use.Parameters[0]), il.Create(OpCodes.Ldarg_0)]);
            }

            CodeInsertion.InsertFirst(use, _ => Exchange(Begin, use.Parameters[0]));
        }

        foreach (MethodDefinition set in HookedMethods.In(module, SqlServerHooks.SetConnectionString))
        {
            CodeInsertion.InsertFirst(set, _ => Exchange(ConnectionString, set.Parameters[1]));
        }
    }

    private Instruction[] Exchange(string key, ParameterDefinition argument)
    {
        Type function = typeof(Func<object, object, object>);
        MethodReference find = module.ImportReference(typeof(AppContext).GetMethod(nameof(AppContext.GetData)));
        var after = Instruction.Create(OpCodes.Nop);
        return
        [
            Instruction.Create(OpCodes.Ldstr, key), Instruction.Create(OpCodes.Call, find), Instruction.Create(OpCodes.Brfalse, after),
            Instruction.Create(OpCodes.Ldstr, key), Instruction.Create(OpCodes.Call, find),
            Instruction.Create(OpCodes.Castclass, module.ImportReference(function)),
            Instruction.Create(OpCodes.Ldarg_0), Instruction.Create(OpCodes.Ldarg, argument),
            Instruction.Create(OpCodes.Callvirt, module.ImportReference(function.GetMethod(nameof(Action.Invoke)))),
            Instruction.Create(OpCodes.Castclass, argument.ParameterType), Instruction.Create(OpCodes.Starg, argument), after,
        ];
    }
}
