// .NET calls a program from many places, and some of them catch every exception and continue: System.Timers.Timer, a host, the client of
// a hub, the eviction of a cache. They need no list. The stack trace of an exception ends at the method that has caught it, and the IL of
// that method shows what its catch block does.
//
// A block that takes every exception, and drops or logs it, has swallowed it. One with a type or a filter expects the exception, as a
// health check does. Any other block passes it on, for example to a task, where it is judged when nothing observes it.

using System.Diagnostics;
using System.Net.WebSockets;
using System.Reflection;
using System.Reflection.Emit;
using SimGraph.Runtime.Network;

#pragma warning disable RS0030 // Only the types of exceptions are used.

namespace SimGraph.Simulation.Kernel;

/// <summary>Recognizes an exception that has left the code of a program, and that .NET has then swallowed.</summary>
internal static class SwallowedExceptions
{
    /// <summary>A cancellation or a failed call also passes a program's streams and handlers, on its way to code that expects it.</summary>
    public static bool MayCount(Exception? exception) => exception is null || (MayCount(exception.InnerException)
        && exception is not (OperationCanceledException or ThreadInterruptedException or TimeoutException or NetworkException
            or HttpRequestException or HttpIOException or WebSocketException));

    /// <summary>Returns the method of the program that .NET has called, or null. Call it after the exception has been caught.</summary>
    public static string? SourceOf(Exception exception)
    {
        StackFrame[] frames = new StackTrace(exception).GetFrames();
        if (frames is not [.., var last] || last.GetMethod() is not { } catcher || !DotNetCode.Includes(catcher.Module.Assembly))
        {
            return null;
        }

        // A token wraps the exceptions of its callbacks, and those have the frames of the program.
        MethodBase? own = OutermostOwn(frames)
            ?? (exception is AggregateException { InnerException: { } inner } ? OutermostOwn(new StackTrace(inner).GetFrames()) : null);
        return own is not null && Swallows(catcher, last.GetILOffset(), exception) ? CallSites.NameOf(own) : null;
    }

    private static MethodBase? OutermostOwn(StackFrame[] frames) =>
        frames.Select(static frame => frame.GetMethod()).LastOrDefault(static method => CallSites.IsOwn(method?.DeclaringType));

    // Inner blocks come first.
    private static bool Swallows(MethodBase catcher, int offset, Exception exception)
    {
        foreach (ExceptionHandlingClause block in UsedMembers.IfLoadable(catcher.GetMethodBody)?.ExceptionHandlingClauses ?? [])
        {
            bool catches = block.Flags == ExceptionHandlingClauseOptions.Filter
                || (block.Flags == ExceptionHandlingClauseOptions.Clause && block.CatchType!.IsInstanceOfType(exception));
            if (!catches || !CatchBlocks.Covers(block, offset))
            {
                continue;
            }

            Range handler = block.HandlerOffset..(block.HandlerOffset + block.HandlerLength);
            (OpCode Code, MemberInfo? Member)[] code =
                [.. UsedMembers.InstructionsOf(catcher, handler, static operand => operand == OperandType.InlineMethod)];
            if (!Array.Exists(code, static one => one.Code.FlowControl == FlowControl.Throw))
            {
                return block.Flags == ExceptionHandlingClauseOptions.Clause && block.CatchType!.IsAssignableFrom(typeof(Exception))
                    && (code[0].Code == OpCodes.Pop || Array.Exists(code, static one => LogsException(one.Member)));
            }
        }

        return false;
    }

    // The program may have its own copy of the logging library.
    private static bool LogsException(MemberInfo? called) => (called as MethodBase)?.GetParameters() is [var first, .. var others]
        && first.ParameterType.Name.StartsWith("ILogger", StringComparison.Ordinal)
        && Array.Exists(others, static other => other.ParameterType == typeof(Exception));
}
