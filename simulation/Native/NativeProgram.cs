using SimGraph.Hosting.Linux;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native;

/// <summary>One execution of a native program, with all processes that it starts.</summary>
internal abstract class NativeProgram(Machine machine, IPlatform platform, SharedKernel shared) : MachineProgram(machine, platform, shared)
{
    /// <summary>Ends the run because a call is not simulated. Returns the result for the handler.</summary>
    public abstract long Refuse(SystemCall call, string? detail = null);
}
