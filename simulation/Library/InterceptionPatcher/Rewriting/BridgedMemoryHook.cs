using Mono.Cecil;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Reports events through methods of a module's bridge, while any run watches memory.</summary>
internal sealed class BridgedMemoryHook(HookBridge bridge) : MemoryHook(bridge.Module)
{
    protected override MethodReference MethodOf(Operands operands) => bridge.MethodOf($"On{operands}", owner =>
    {
        MethodDefinition method = Define(operands, end => bridge.UnlessAnyRun(end, PatchedFiles.WatchersField), bridge.Call(Hook.Access));
        method.AggressiveInlining = true;
        owner.Methods.Add(method);
        return method;
    });
}
