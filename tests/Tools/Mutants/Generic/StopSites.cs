// A stop path is a method whose name says that it stops or closes something, a finally block, a call of StopAsync, or a wait that takes a
// token. Code that the compiler adds, such as the end of a using statement, has no source line and is left out.

using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Finds the calls in stop paths at which a mistake can be made.</summary>
internal static partial class StopSites
{
    [GeneratedRegex("^(Stop(?!Waiting|ped)|BeginStop|Dispose|Close(?!Due|Unused)|Abort(Async)?$|FailAll|Discard|RefuseQueries|EndAsync)")]
    private static partial Regex StopMethod { get; }

    [GeneratedRegex("^(Try)?(Delay|Wait|Receive|Accept|Take|Send|Post|Connect|Dial|Resolve|Ask|Follow|Enter).*Async$")]
    private static partial Regex Wait { get; }

    [GeneratedRegex(
        "^(Stop|BeginStop|Cancel|Dispose|Close|Abort|Complete|Discard|Release|Remove|Leave|Set$|Raise|Abandon|End|Flush|Drain)")]
    private static partial Regex Release { get; }

    [GeneratedRegex("^(TrySet|Fail|Refuse|Reply)")]
    private static partial Regex Answer { get; }

    /// <summary>The sites of a method, in instruction order.</summary>
    public static IEnumerable<(StopMistake Mistake, Instruction Call, int Line)> Of(MethodDefinition method)
    {
        bool isStop = StopMethod.IsMatch(SourceMethods.NameOf(method));
        foreach (Instruction at in method.Body.Instructions.Where(static at => at.OpCode.Code is Code.Call or Code.Callvirt))
        {
            if (method.DebugInformation.SequencePoints.LastOrDefault(point => point.Offset <= at.Offset) is not { IsHidden: false } source)
            {
                continue;
            }

            var called = (MethodReference)at.Operand;
            if (CanLoseToken(at, called))
            {
                yield return (StopMistake.LostToken, at, source.StartLine);
            }

            if (BelongsToChecks(at, called) || (!isStop && called.Name != "StopAsync" && !IsInFinally(method, at)))
            {
                continue;
            }

            if (IsPlainTask(called.ReturnType) && called.Name.EndsWith("Async", StringComparison.Ordinal))
            {
                yield return (StopMistake.StopNotAwaited, at, source.StartLine);
            }

            if (MistakeOfSkipping(at, called) is { } mistake)
            {
                yield return (mistake, at, source.StartLine);
            }
        }
    }

    public static bool IsToken(ParameterDefinition parameter) => parameter.ParameterType.FullName == typeof(CancellationToken).FullName;

    public static bool IsPlainTask(TypeReference type) =>
        type.FullName is "System.Threading.Tasks.Task" or "System.Threading.Tasks.ValueTask";

    // The calls of the observer, and `_lease?.Dispose()`, are no part of the stop.
    private static bool BelongsToChecks(Instruction at, MethodReference called)
    {
        Instruction? nullTest = at.Previous?.Previous?.Previous;
        bool endsLease = nullTest?.Operand == at && nullTest.Previous?.Previous?.Operand is FieldReference { Name: "_lease" };
        return endsLease || called.DeclaringType.Name == "IStopObserver";
    }

    private static bool CanLoseToken(Instruction at, MethodReference called)
    {
        if (called.DeclaringType.Name == "CancellationExtensions")
        {
            return called.Parameters is [var first, ..] && called.Name == "Subscribe" && IsToken(first);
        }

        bool hasNone = at.Previous?.Operand is MethodReference { Name: "get_None" }
            or MethodReference { DeclaringType.Name: "Uninterrupted" };
        return !hasNone && called.Parameters is [.., var last] && IsToken(last) && Wait.IsMatch(called.Name);
    }

    private static StopMistake? MistakeOfSkipping(Instruction at, MethodReference called)
    {
        bool needsNoResult = called.ReturnType.MetadataType == MetadataType.Void || at.Next.OpCode == OpCodes.Pop;
        if (!needsNoResult && !IsPlainTask(called.ReturnType))
        {
            return null;
        }

        return called.Name switch
        {
            _ when Answer.IsMatch(called.Name) => StopMistake.SkippedAnswer,
            _ when Release.IsMatch(called.Name) => StopMistake.SkippedRelease,
            _ => null,
        };
    }

    private static bool IsInFinally(MethodDefinition method, Instruction at) => method.Body.ExceptionHandlers.Any(handler =>
    {
        if (handler.HandlerType == ExceptionHandlerType.Finally)
        {
            return handler.HandlerStart.Offset <= at.Offset && at.Offset < handler.HandlerEnd?.Offset;
        }

        // A finally block that awaits is compiled to a handler that stores any object, the block, and a test of the stored object.
        if (handler.CatchType?.MetadataType != MetadataType.Object || handler.HandlerEnd is not { } start)
        {
            return false;
        }

        Instruction? end = start;
        while (end is not null && (end.OpCode != OpCodes.Isinst || end.Operand is not TypeReference { Name: nameof(Exception) }))
        {
            end = end.Next;
        }

        return start.Offset <= at.Offset && at.Offset < end?.Offset;
    });
}
