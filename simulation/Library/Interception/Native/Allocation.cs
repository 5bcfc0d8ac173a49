namespace SimGraph.Simulation.Interception.Native;

/// <summary>What a program has allocated outside the managed heap, by the way to free it. The patcher compiles this file too.</summary>
internal enum Allocation
{
    Memory,
    AlignedMemory,
    GlobalMemory,
    Handle,
}
