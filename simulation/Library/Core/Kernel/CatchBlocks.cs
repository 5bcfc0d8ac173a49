using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Kernel;

/// <summary>Reads in the IL of a method which exceptions it expects. The stack of an exception ends at the method that caught it.</summary>
internal static class CatchBlocks
{
    /// <summary>Whether the user or a package has written one. The compiler's block in an async method only fails its task.</summary>
    public static bool AreIn(MethodBase catcher) => !DotNetCode.Includes(catcher.Module.Assembly)
        && !(CallSites.IsOwn(catcher.DeclaringType) && catcher.DeclaringType!.IsAssignableTo(typeof(IAsyncStateMachine))
            && ClausesOf(catcher).Count() == 1);

    /// <summary>Whether a method names the type of an exception: in a catch, or in a test that it or one of its callees makes.</summary>
    public static bool Name(MethodBase catcher, Exception exception)
    {
        IEnumerable<MethodBase> callees = UsedMembers.UsesOf(catcher, static operand => operand == OperandType.InlineMethod)
            .Select(static use => use.Member).OfType<MethodBase>().Where(callee => callee.Module == catcher.Module);
        IEnumerable<Type?> tested = callees.Prepend(catcher)
            .SelectMany(static method => UsedMembers.UsesOf(method, static operand => operand == OperandType.InlineType))
            .Where(static use => use.Code == OpCodes.Isinst).Select(static use => use.Member as Type);
        return ClausesOf(catcher).Select(static block => block.Flags == ExceptionHandlingClauseOptions.Clause ? block.CatchType : null)
            .Concat(tested).Any(type => type?.IsInstanceOfType(exception) is true && !type.IsAssignableFrom(typeof(SystemException)));
    }

    /// <summary>Whether a method catches every cancellation, without a filter that asks whose token it is.</summary>
    public static bool TakeEveryCancellation(MethodBase catcher) => ClausesOf(catcher).Any(static block =>
        block.Flags == ExceptionHandlingClauseOptions.Clause && block.CatchType!.IsAssignableTo(typeof(OperationCanceledException)));

    private static IEnumerable<ExceptionHandlingClause> ClausesOf(MethodBase method) =>
        (UsedMembers.IfLoadable(method.GetMethodBody)?.ExceptionHandlingClauses ?? [])
            .Where(static block => block.Flags is ExceptionHandlingClauseOptions.Clause or ExceptionHandlingClauseOptions.Filter);
}
