namespace SimGraph.CoyoteRewriter;

/// <summary>Where threads can switch in the copy of an assembly. The item <c>CoyoteAssembly</c> selects it by these names.</summary>
internal enum Switches
{
    /// <summary>At each access to memory, and wherever <see cref="Locks"/> switches.</summary>
    Memory,

    /// <summary>Only at locks, atomic operations and the other objects that are made for threads.</summary>
    Locks,

    /// <summary>As <see cref="Memory"/>, with the <see cref="AccessHooks"/> that the race tests of the database use.</summary>
    Watched,
}
