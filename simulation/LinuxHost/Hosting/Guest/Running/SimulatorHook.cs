using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Checks;
using SimGraph.Hosting.Guest.Runtime.Libc;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Running;

/// <summary>Connects the private runtime with the simulator.</summary>
internal static class SimulatorHook
{
    private const string TypeName = "System.SimulatorHook";

    /// <summary>After this call, the simulator intercepts system calls and blocking thread operations.</summary>
    /// <exception cref="InvalidOperationException">This process does not run on a private runtime.</exception>
    public static ThreadControl Install(World world)
    {
        Type hook = typeof(object).Assembly.GetType(TypeName)
            ?? throw new InvalidOperationException("hosted programs need a private runtime: start them with 'simgraph host'");
        int[] processor = [0];
        var threads = new ThreadControl(world, processor);
        Caller.Begin(threads);
        ThreadCalls.Begin(threads);
        hook.GetField("Processor")!.SetValue(null, processor);
        if ((bool)hook.GetField("IsActive")!.GetValue(null)!)
        {
            return threads;
        }

        ProgramChecks.Install();

        // These types draw process-wide seeds, which are constant only until the handlers are installed. Initialized later, they would
        // consume random numbers of the first program that needs a hash code, and only in the first run of a warm process.
        RuntimeHelpers.RunClassConstructor(typeof(HashCode).TypeHandle);
        RuntimeHelpers.RunClassConstructor(typeof(object).Assembly.GetType("System.Marvin", throwOnError: true)!.TypeHandle);
        foreach (MethodInfo call in SystemCallHandlersAttribute.OfSimulator.Methods)
        {
            // Compiles the handler now, because compiling it during a call would trigger nested system calls.
            RuntimeHelpers.PrepareMethod(call.MethodHandle);
            hook.GetField(call.Name)?.SetValue(null, call.MethodHandle.GetFunctionPointer());
        }

        hook.GetField("Threading")!.SetValue(null, ((Delegate)ThreadCalls.Answer).Method.MethodHandle.GetFunctionPointer());
        hook.GetField("Refuse")!.SetValue(null, ((Delegate)UnsupportedCalls.Refuse).Method.MethodHandle.GetFunctionPointer());
        hook.GetField("ResolveNative")!.SetValue(null, ((Delegate)NativeCalls.ResolveNative).Method.MethodHandle.GetFunctionPointer());
        hook.GetField("Process")!.SetValue(null, ((Delegate)ProcessCalls.Answer).Method.MethodHandle.GetFunctionPointer());
        hook.GetField("MapPath")!.SetValue(null, ((Delegate)ProcessCalls.MapPath).Method.MethodHandle.GetFunctionPointer());
        hook.GetField("IsActive")!.SetValue(null, true);
        return threads;
    }
}
