using System.Diagnostics;
using System.Reflection;
using Microsoft.Coyote.Specifications;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Fails a schedule that reaches something outside the process, or a thread of .NET that no schedule can own.</summary>
internal static class Refusal
{
    internal const string Advice = $"On Linux, {EscapeAdvice.RunsUnchanged}.";

    /// <summary>Whether a static constructor runs that all tests share. An exception would spoil its type for them.</summary>
    internal static bool IsInSharedInitializer => ScheduleThread.Current is { Initializers: 0 }
        && Array.Exists(new StackTrace().GetFrames(), static frame => frame.GetMethod() is ConstructorInfo { IsStatic: true });

    /// <summary>Ends the schedule, or returns null if the call must continue.</summary>
    internal static object? Of(string subject)
    {
        Specification.Assert(IsInSharedInitializer, "Coyote cannot control {0}. {1}", subject, Advice);
        return null;
    }

    /// <summary>Ends the schedule in place of the process.</summary>
    internal static void OfExit(object? codeOrMessage)
    {
        Specification.Assert(false, "The test ends its process with Environment.Exit or FailFast: {0}", codeOrMessage);
        throw new ThreadInterruptedException();
    }
}
