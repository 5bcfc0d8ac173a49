using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

/// <summary>Keeps all that programs see on a disk in one real file, which only the same build of the simulator reads.</summary>
internal static class SavedDisk
{
    private const string FileName = "disk";
    private const int BufferBytes = 1 << 16;
    private const long None = -1;

    private enum Kind : byte
    {
        File,
        Socket,
        HardLink,
        Folder,
        Volume,
        Pipe,
    }

    public static void Save(DiskImage disk, string folder)
    {
        using var writer = new BinaryWriter(File.Create(Path.Join(folder, FileName), BufferBytes));
        writer.Write(string.Join('\0', LowerFiles.ReplacedOn(disk).Order(StringComparer.Ordinal)));
        WriteEntries(writer, disk.FindDirectory(string.Empty)!, string.Empty, firstPlaces: []);
        writer.Write(string.Empty);
    }

    /// <summary>Fills an empty disk. Everything is durable, also what the programs had not flushed.</summary>
    public static void Load(string folder, DiskImage disk)
    {
        using var reader = new BinaryReader(new BufferedStream(File.OpenRead(Path.Join(folder, FileName)), BufferBytes));
        LowerFiles.ReplacedOn(disk).UnionWith(reader.ReadString().Split('\0', StringSplitOptions.RemoveEmptyEntries));
        while (reader.ReadString() is [_, ..] place)
        {
            ReadAttributes(reader, ReadNode(reader, disk, place));
        }
    }

    private static void WriteEntries(BinaryWriter writer, DiskDirectory folder, string path, Dictionary<DiskNode, string> firstPlaces)
    {
        foreach ((string name, DiskNode node) in folder.Visible)
        {
            string place = DiskPath.Join(path, name);
            Kind kind = firstPlaces.TryAdd(node, place) ? KindOf(node) : Kind.HardLink;
            writer.Write(place);
            writer.Write((byte)kind);
            if (kind == Kind.HardLink)
            {
                writer.Write(firstPlaces[node]);
            }
            else if (node is DiskInode file)
            {
                WriteContent(writer, file.Visible);
            }

            WriteAttributes(writer, node);
            if (node is DiskDirectory inner)
            {
                WriteEntries(writer, inner, place, firstPlaces);
            }
        }
    }

    private static Kind KindOf(DiskNode node) => node switch
    {
        DiskDirectory folder => folder.IsVolume ? Kind.Volume : Kind.Folder,
        DiskInode { SpecialType: NodeStatus.Socket } => Kind.Socket,
        DiskInode { SpecialType: NodeStatus.Pipe } => Kind.Pipe,
        _ => Kind.File,
    };

    private static DiskNode ReadNode(BinaryReader reader, DiskImage disk, string place)
    {
        var kind = (Kind)reader.ReadByte();
        switch (kind)
        {
            case Kind.Folder or Kind.Volume:
                DiskDirectory folder = disk.PreloadFolder(place);
                folder.IsVolume = kind == Kind.Volume;
                return folder;
            case Kind.HardLink:
                disk.Link(reader.ReadString(), place);
                disk.FindDirectory(DiskPath.DirectoryOf(place))!.Flush(disk.NamesMark);
                return disk.Find(place)!;
            default:
                DiskInode file = disk.Preload(place, ReadContent(reader));
                file.SpecialType = kind switch { Kind.Socket => NodeStatus.Socket, Kind.Pipe => NodeStatus.Pipe, _ => null };
                return file;
        }
    }

    // The logs of databases are long, and mostly zeros.
    private static void WriteContent(BinaryWriter writer, SparseBytes content)
    {
        Span<byte> page = stackalloc byte[SparseBytes.PageBytes];
        writer.Write(content.Length);
        for (long offset = 0; offset < content.Length; offset += page.Length)
        {
            Span<byte> bytes = page[..content.Read(offset, page)];
            if (bytes.ContainsAnyExcept((byte)0))
            {
                writer.Write(offset);
                writer.Write(bytes);
            }
        }

        writer.Write(None);
    }

    private static SparseBytes ReadContent(BinaryReader reader)
    {
        Span<byte> page = stackalloc byte[SparseBytes.PageBytes];
        var content = new SparseBytes();
        content.SetLength(reader.ReadInt64());
        while (ReadNumber(reader) is { } offset)
        {
            Span<byte> bytes = page[..(int)Math.Min(page.Length, content.Length - offset)];
            reader.ReadExactly(bytes);
            content.Write(offset, bytes);
        }

        return content;
    }

    private static void WriteAttributes(BinaryWriter writer, DiskNode node)
    {
        long?[] numbers =
            [node.Mode, node.Owner?.User, node.Owner?.Group, node.AccessedAt?.UtcTicks, node.WrittenAt?.UtcTicks, node.ChangedAt?.UtcTicks];
        Array.ForEach(numbers, number => writer.Write(number ?? None));
        writer.Write(node.LinkTarget ?? string.Empty);
    }

    private static void ReadAttributes(BinaryReader reader, DiskNode node)
    {
        node.Mode = (int?)ReadNumber(reader);
        node.Owner = (ReadNumber(reader), ReadNumber(reader)) is ({ } user, { } group) ? ((int)user, (int)group) : null;
        (node.AccessedAt, node.WrittenAt, node.ChangedAt) = (ReadTime(), ReadTime(), ReadTime());
        node.LinkTarget = reader.ReadString() is [_, ..] target ? target : null;

        DateTimeOffset? ReadTime() => ReadNumber(reader) is { } ticks ? new DateTimeOffset(ticks, TimeSpan.Zero) : null;
    }

    private static long? ReadNumber(BinaryReader reader) => reader.ReadInt64() is not None and long number ? number : null;
}
