using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>A file in real memory, which the processes of a program map: of /dev/shm, <c>memfd_create</c> or <c>shmget</c>.</summary>
internal sealed class MemoryNode(long number, int permissions)
{
    public SharedMemory Memory { get; } = new();

    public int Permissions { get; set; } = permissions;

    /// <summary>Counts the names and the open files. Mappings keep the memory alive by themselves.</summary>
    public int References { get; set; }

    public NodeStatus Status => new(NodeStatus.Regular | Permissions, number, Memory.Length);
}
