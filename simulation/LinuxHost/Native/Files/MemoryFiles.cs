using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Owns the shared memory of a program, and its names in /dev/shm. As in a container, they end with the program.</summary>
internal sealed class MemoryFiles
{
    public const string Folder = "dev/shm";
    public const long BytesMax = 8L << 30;

    private const long FirstNumber = 1L << 41;

    private readonly Dictionary<string, MemoryNode> _names = [];
    private readonly HashSet<MemoryNode> _nodes = [];
    private long _created;

    public static bool Covers(string place) => place.StartsWith($"{Folder}/", StringComparison.Ordinal);

    public LowerNode? Find(string place) => Named(place) is { } node ? new LowerNode(node.Status, Open: () => Open(place, node)) : null;

    public MemoryNode? Named(string place) => _names.GetValueOrDefault(place);

    public IEnumerable<string> Names(string place) => place == Folder ? _names.Keys.Select(DiskPath.NameOf) : [];

    /// <summary>Creates an empty node without references.</summary>
    public MemoryNode Create(int permissions)
    {
        var node = new MemoryNode(FirstNumber + _created++, permissions & NodeStatus.PermissionBits);
        _nodes.Add(node);
        return node;
    }

    public MemoryFile Open(string place, MemoryNode node)
    {
        node.References++;
        return new MemoryFile(place, node, this);
    }

    /// <summary>Gives a node a name, which it takes from any other node.</summary>
    public void Link(MemoryNode node, string place)
    {
        node.References++;
        Unlink(place);
        _names[place] = node;
    }

    /// <summary>Returns an errno, or 0.</summary>
    public int Unlink(string place)
    {
        if (!_names.Remove(place, out MemoryNode? node))
        {
            return ErrorNumber.NoSuchFile;
        }

        Release(node);
        return 0;
    }

    public void Release(MemoryNode node)
    {
        if (--node.References == 0 && _nodes.Remove(node))
        {
            node.Memory.Close();
        }
    }

    public void Free()
    {
        foreach (MemoryNode node in _nodes)
        {
            node.Memory.Close();
        }

        _nodes.Clear();
    }
}
