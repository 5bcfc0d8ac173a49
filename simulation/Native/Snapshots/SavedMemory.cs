using System.Globalization;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Native.Files;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Snapshots;

/// <summary>The memory files of the simulator. A fork shares them with the original, so each copy restores their content.</summary>
internal sealed unsafe class SavedMemory
{
    private const long BytesMax = 256 << 20;
    private const string Anonymous = "/dev/zero";

    private readonly List<SavedFile> _files = [];
    private readonly HashSet<(long Inode, long Offset, long Length)> _mappings = [];
    private long _bytes;

    /// <exception cref="TracingException">This process has shared memory that cannot be saved.</exception>
    public SavedMemory()
    {
        foreach (string name in RealFiles.Names("/proc/self/fd"))
        {
            string path = $"/proc/self/fd/{name}";
            if (RealFiles.LinkAt(path) == "/memfd:simgraph (deleted)")
            {
                Save(int.Parse(name, CultureInfo.InvariantCulture), RealFiles.StatusOf(path, followsLink: true)!.Value.Inode);
            }
        }

        // The views that ended runs have left refer to empty files.
        MemoryMaps.Mapping[] own = MemoryMaps.Of((int)RealKernel.Call("getpid"));
        if (Unsaved(own).Find(static mapping => mapping.Name != "/memfd:simgraph" && !IsAssembly(mapping)) is { } unknown)
        {
            throw new TracingException($"the simulator shares the memory {unknown.Name}");
        }
    }

    /// <summary>Returns those mappings of a process that the caller must save. Each is returned for one process only.</summary>
    /// <exception cref="TracingException">A mapping cannot be restored.</exception>
    public List<MemoryMaps.Mapping> Unsaved(MemoryMaps.Mapping[] mappings)
    {
        // Truncating a file also discards the private changes of its views.
        if (Array.Exists(mappings, mapping => mapping is { IsShared: false, IsWritable: true } && IsSaved(mapping)))
        {
            throw new TracingException("a process has a private view of a simulated file");
        }

        return
        [
            .. from mapping in mappings
               where mapping.IsShared && (mapping.IsWritable || mapping.IsMemoryFile || mapping.Name == Anonymous) && !IsSaved(mapping)
               where _mappings.Add((mapping.Inode, mapping.Offset, mapping.End - mapping.Start))
               select mapping,
        ];
    }

    /// <exception cref="TracingException">Restoring so much would cost more than a snapshot saves.</exception>
    public byte[] Allocate(long bytes) => (_bytes += bytes) <= BytesMax ? GC.AllocateUninitializedArray<byte>((int)bytes)
        : throw new TracingException($"the processes share more than {BytesMax >> 20} MiB");

    public void Restore()
    {
        foreach (SavedFile file in _files)
        {
            RealKernel.Require("ftruncate", file.Descriptor, 0);
            RealKernel.Require("ftruncate", file.Descriptor, file.Length);
            file.Parts.ForEach(part => Transfer("pwrite64", file.Descriptor, part));
        }
    }

    // The runtime keeps assemblies from streams in anonymous shared memory, and only reads them. It may unmap one at any time.
    private static bool IsAssembly(MemoryMaps.Mapping mapping)
    {
        Span<byte> signature = stackalloc byte[2];
        return mapping.Name == Anonymous && ProcessMemory.TryRead((int)RealKernel.Call("getpid"), mapping.Start, signature)
            && signature.SequenceEqual("MZ"u8);
    }

    private static void Transfer(string call, int descriptor, (long Offset, byte[] Bytes) part)
    {
        fixed (byte* first = part.Bytes)
        {
            if (RealKernel.Call(call, descriptor, (long)first, part.Bytes.Length, part.Offset) != part.Bytes.Length)
            {
                throw new TracingException("a memory file cannot be copied");
            }
        }
    }

    private bool IsSaved(MemoryMaps.Mapping mapping) => mapping.IsMemoryFile && _files.Exists(file => file.Inode == mapping.Inode);

    private void Save(int descriptor, long inode)
    {
        const int ToEnd = 2, ToData = 3, ToHole = 4;
        var file = new SavedFile(descriptor, inode, RealKernel.Require("lseek", descriptor, 0, ToEnd), []);
        for (long start, end = 0; (start = RealKernel.Call("lseek", descriptor, end, ToData)) >= 0;)
        {
            end = RealKernel.Require("lseek", descriptor, start, ToHole);
            file.Parts.Add((start, Allocate(end - start)));
            Transfer("pread64", descriptor, file.Parts[^1]);
        }

        _files.Add(file);
    }

    private sealed record SavedFile(int Descriptor, long Inode, long Length, List<(long Offset, byte[] Bytes)> Parts);
}
