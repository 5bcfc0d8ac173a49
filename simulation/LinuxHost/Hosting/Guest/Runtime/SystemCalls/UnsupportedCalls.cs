using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Ends a run whose program makes a call that is not simulated.</summary>
internal static class UnsupportedCalls
{
    /// <summary>
    /// Ends the run on a call that has no handler, unless the user allows it. Otherwise it would reach the real system unnoticed.
    /// </summary>
    public static void Refuse(string entryPoint)
    {
        // Calls of programs are LIBRARY!FUNCTION; those of the framework have no library.
        if (Caller.Process is { AllowedCalls: var allowed } && entryPoint.Split('!')[0] is var library
            && !allowed.Contains(entryPoint) && !allowed.Contains(library))
        {
            string native = library == entryPoint ? string.Empty
                : "For a service of a Compose file, `x-simgraph: { native: true }` simulates its native libraries too. ";
            EndRun(entryPoint, hint: $"{native}`--allow {library}` passes the call to the real system, at your own risk");
        }
    }

    public static void EndRun(string call, string circumstances = "", string? hint = null)
    {
        if (Caller.Process is { } process)
        {
            string stack = StackText.OfCaller();
            string statement = $"makes the system call {call}, which is not simulated{circumstances}";
            process.Machine.World.Fail(new Violation(ViolationClass.Harness, "hosted.unsupported-call", statement)
            {
                Machine = process.Machine.Name,
                Frames = ExceptionText.FramesIn(stack),
            }.WithSubject(process.Machine.Name).With(SectionKind.Hint, hint).With(SectionKind.Evidence, stack));
            Caller.Threads.Wait(static () => false, Timeout.Infinite, "the run to end");
        }
    }
}
