using System.Diagnostics;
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

    /// <summary>Whether the catcher of an exception names its type: in a catch, or in a test that it or a callee makes.</summary>
    /// <param name="caught">The exception that was caught.</param>
    /// <param name="exception">That exception, or an inner one.</param>
    public static bool Name(Exception caught, Exception exception)
    {
        if (new StackTrace(caught).GetFrames() is not [.., var frame] || frame.GetMethod() is not { } catcher)
        {
            return false;
        }

        IEnumerable<MethodBase> callees = UsedMembers.UsesOf(catcher, static operand => operand == OperandType.InlineMethod)
            .Select(static use => use.Member).OfType<MethodBase>().Where(callee => callee.Module == catcher.Module)
            .Select(static callee =>
                callee.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethod("MoveNext", RuntimeMembers.Any) ?? callee);
        IEnumerable<Type?> tested = callees.Prepend(catcher)
            .SelectMany(static method => UsedMembers.UsesOf(method, static operand => operand == OperandType.InlineType))
            .Where(static use => use.Code == OpCodes.Isinst).Select(static use => use.Member as Type);

        // The checks that the JIT compiler adds share their code, which has no offset of its own.
        int offset = exception is IndexOutOfRangeException or ArithmeticException ? StackFrame.OFFSET_UNKNOWN : frame.GetILOffset();
        ExceptionHandlingClause[] around = [.. ClausesOf(catcher).Where(block => Covers(block, offset))];
        return (around is [] ? ClausesOf(catcher) : around)
            .Select(static block => block.Flags == ExceptionHandlingClauseOptions.Clause ? block.CatchType : null)
            .Concat(tested).Any(type => type?.IsInstanceOfType(exception) is true && !type.IsAssignableFrom(typeof(SystemException)));
    }

    public static bool Covers(ExceptionHandlingClause block, int offset) =>
        offset >= block.TryOffset && offset < block.TryOffset + block.TryLength;

    /// <summary>Whether a method catches every cancellation, without a filter that asks whose token it is.</summary>
    public static bool TakeEveryCancellation(MethodBase catcher) => ClausesOf(catcher).Any(static block =>
        block.Flags == ExceptionHandlingClauseOptions.Clause && block.CatchType!.IsAssignableTo(typeof(OperationCanceledException)));

    private static IEnumerable<ExceptionHandlingClause> ClausesOf(MethodBase method) =>
        (UsedMembers.IfLoadable(method.GetMethodBody)?.ExceptionHandlingClauses ?? [])
            .Where(static block => block.Flags is ExceptionHandlingClauseOptions.Clause or ExceptionHandlingClauseOptions.Filter);
}
