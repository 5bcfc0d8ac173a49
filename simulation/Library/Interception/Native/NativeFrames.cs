// An exception that leaves a callback of native code aborts the real process. The runtime has such callbacks too, for example to load an
// assembly or a library. Each has a catch block, which must work even for the exception that ends a thread after its run.

using System.Diagnostics;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Interception.Threads;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Finds native code on the stack of a thread of a run.</summary>
internal static class NativeFrames
{
    /// <summary>Whether native code has called the running code, since the run has got the thread.</summary>
    public static bool AreOnStack() => InterceptedRun.Really(static () => new StackTrace().GetFrames()
        .Select(static frame => frame.GetMethod())
        .TakeWhile(static method => method?.DeclaringType != typeof(Baton) || method.Name != "RunUntilEnd")
        .Any(static method => method is { IsStatic: true } && method.IsDefined(typeof(UnmanagedCallersOnlyAttribute), inherit: false)));
}
