using System.Formats.Tar;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native;
using SimGraph.Hosting.Native.Files;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Copies files into a container and out of it.</summary>
internal sealed class ContainerFiles
{
    // The API uses the file modes of Go.
    private const long FolderBit = 1L << 31;

    private readonly SortedDictionary<string, Entry> _early = new(StringComparer.Ordinal);
    private MachineProgram? _program;

    /// <summary>The files that wait for the first start.</summary>
    public ContainerFile[] Early =>
    [
        .. _early.Values.Where(static file => file.Content is not null)
            .Select(static file => new ContainerFile(file.Path, file.Mode, Convert.ToBase64String(file.Content!))),
    ];

    /// <summary>Called before each first process of the container starts.</summary>
    public void Attach(MachineProgram program)
    {
        _program = program;
        foreach (Entry entry in _early.Values)
        {
            Add(entry);
        }

        _early.Clear();
    }

    /// <summary>Copies what the tests see at a path. Returns false if there is nothing.</summary>
    public bool Mount(MachineProgram tests, string source, string target)
    {
        List<Entry> entries = Read(tests, source, Path.GetFullPath(target, "/"));
        entries.ForEach(Add);
        return entries is not [];
    }

    public void AddFolder(string path) => Add(new Entry(Path.GetFullPath(path, "/"), NodeStatus.AllPermissions, Content: null));

    public Task ExtractAsync(EngineCall call)
    {
        string folder = PathIn(call);
        using var archive = new TarReader(new MemoryStream(call.Body));
        while (archive.GetNextEntry() is { } entry)
        {
            byte[]? content = entry.EntryType switch
            {
                TarEntryType.Directory => null,
                TarEntryType.RegularFile or TarEntryType.V7RegularFile => new byte[Math.Min(entry.Length, call.Body.Length)],
                _ => throw EngineException.NotSimulated($"it copies {entry.Name} to a container, which is neither a file nor a folder"),
            };
            entry.DataStream?.ReadExactly(content);
            Add(new Entry(Path.GetFullPath(Path.Join(folder, entry.Name)), (int)entry.Mode & NodeStatus.AllPermissions, content));
        }

        return call.AnswerAsync(HttpStatusCode.OK);
    }

    public Task ArchiveAsync(EngineCall call)
    {
        string path = PathIn(call), name = Path.GetFileName(path);
        List<Entry> entries = _program is not null ? Read(_program, path, name)
            : [.. _early.Values.Where(file => file.Path == path).Select(file => file with { Path = name })];
        Entry first = entries.FirstOrDefault() ?? throw EngineException.NoSuch("file in the container", path);
        var status = new JsonObject
        {
            ["name"] = name,
            ["size"] = first.Content?.Length ?? 0,
            ["mode"] = first.Mode + (first.Content is null ? FolderBit : 0),
            ["mtime"] = EngineJson.TimeOf(LowerFiles.Installed),
            ["linkTarget"] = string.Empty,
        };
        string header = $"X-Docker-Container-Path-Stat: {Convert.ToBase64String(Encoding.UTF8.GetBytes(status.ToJsonString()))}";
        return call.AnswerAsync(HttpStatusCode.OK, "application/x-tar", Pack(entries), header);
    }

    private static string PathIn(EngineCall call) => Path.TrimEndingDirectorySeparator(
        Path.GetFullPath(call.Query("path") ?? throw EngineException.BadRequest("path cannot be empty"), "/"));

    private static LowerFiles LowerOf(MachineProgram program) =>
        program is NativeProgram native ? NativeFiles.Of(native).Lower : program.Files.Lower;

    private static byte[] Pack(List<Entry> entries)
    {
        using var bytes = new MemoryStream();
        using (var archive = new TarWriter(bytes, leaveOpen: true))
        {
            foreach ((string path, int mode, byte[]? content) in entries)
            {
                UstarTarEntry entry = content is null ? new(TarEntryType.Directory, $"{path}/")
                    : new(TarEntryType.RegularFile, path) { DataStream = new MemoryStream(content) };
                (entry.Mode, entry.ModificationTime) = ((UnixFileMode)mode, LowerFiles.Installed);
                archive.WriteEntry(entry);
            }
        }

        return bytes.ToArray();
    }

    private static List<Entry> Read(MachineProgram program, string source, string target)
    {
        List<Entry> entries = [];
        long bytes = 0;
        Visit(Path.GetFullPath(source, "/"), target);
        return entries;

        void Visit(string path, string name)
        {
            LowerFiles lower = LowerOf(program);
            if (MachineFiles.Resolve(program.Machine, lower, path, followsLast: true, out string place) != 0)
            {
                return;
            }

            DiskNode? node = MachineFiles.Node(program.Machine, place);
            StoredNode? stored = node is null ? lower.Describe(place, followsLink: true) : null;
            NodeStatus? real = stored?.Status;
            bytes += (node as DiskInode)?.Visible.Length ?? real?.Length ?? 0;
            if (bytes > VolumeContent.BytesMax || entries.Count > VolumeContent.EntriesMax)
            {
                throw EngineException.NotSimulated(
                    $"it copies {source}, which has more than {VolumeContent.BytesMax >> 20} MiB or {VolumeContent.EntriesMax} entries");
            }

            SparseBytes? content = real is { Type: NodeStatus.Regular } ? RealFiles.Read(stored!.RealPath) : (node as DiskInode)?.Visible;
            int mode = (real ?? FileOverlay.StatusOf(node, place)).Mode & NodeStatus.AllPermissions;
            if (node is DiskDirectory || real is { Type: NodeStatus.Folder })
            {
                entries.Add(new Entry(name, mode, Content: null));
                MachineFiles.List(program.Machine, place, lower.Names(place))
                    .ForEach(inner => Visit(Path.Join(path, inner), Path.Join(name, inner)));
            }
            else if (content is { } file)
            {
                entries.Add(new Entry(name, mode, new byte[file.Length]));
                file.Read(0, entries[^1].Content);
            }
        }
    }

    private void Add(Entry entry)
    {
        if (_program is null)
        {
            _early[entry.Path] = entry;
            return;
        }

        DiskImage disk = _program.Machine.Disk.Image;
        string place = PlaceOf(entry.Path);
        if (entry.Content is null)
        {
            disk.PreloadFolder(place);
            return;
        }

        if (disk.Find(place) is not null)
        {
            disk.Delete(place);
        }

        disk.Preload(place, entry.Content).Mode = entry.Mode;
    }

    // A folder on the disk would hide a real link such as /bin or /var/run.
    private string PlaceOf(string path) =>
        MachineFiles.Resolve(_program!.Machine, LowerOf(_program), path, followsLast: true, out string place) == 0 ? place
        : DiskPath.Join(PlaceOf(Path.GetDirectoryName(path)!), MachineFiles.Encode(Path.GetFileName(path))).TrimEnd('/');

    // A folder has no content.
    private sealed record Entry(string Path, int Mode, byte[]? Content);
}
