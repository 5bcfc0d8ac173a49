// Of the real /tmp, a program without an image sees only the entries that its path, arguments, variables or working folder name.

using System.Runtime.CompilerServices;
using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The file system of a native program: resolves its paths and descriptors, and owns its shared memory, views and locks.</summary>
internal sealed class NativeFiles
{
    /// <summary>AT_FDCWD and the flags of the calls whose names end with "at".</summary>
    public const int WorkingFolder = -100, NoFollow = 0x100, EmptyPath = 0x1000;

    // Tools such as ss read the number of a socket into 32 bits.
    private const long FirstStreamNumber = 1L << 30;

    private readonly NativeProgram _program;
    private readonly ConditionalWeakTable<OpenFile, StrongBox<long>> _streamNumbers = [];
    private long _streams;

    private NativeFiles(NativeProgram program)
    {
        _program = program;
        Lower = new NativeLowerFiles(program, Memory) { Private = new("tmp", "var/tmp", ProgramUser.Home[1..]) };
        Views = new FileViews(program);
        Locks = new RecordLocks(program.CheckWaits);
        (program.Files.Lower, program.Files.UsesCaches) = (Lower, true);
        program.Ended += Memory.Free;
        program.Ended += Views.Free;
    }

    public MemoryFiles Memory { get; } = new();

    public NativeLowerFiles Lower { get; }

    public FileViews Views { get; }

    public RecordLocks Locks { get; }

    public static NativeFiles Of(NativeProgram program) => program.State(static program => new NativeFiles(program));

    /// <summary>Resolves a path that may be relative to the working folder.</summary>
    public static Target Resolve(NativeProcess process, string path, bool followsLast) =>
        Resolve(process, process.WorkingFolder, path, followsLast);

    /// <summary>Resolves the path at an address, relative to the descriptor of a folder.</summary>
    public static Target At(SystemCall call, long folder, long address, long flags = 0)
    {
        string path = address == 0 && (flags & EmptyPath) != 0 ? string.Empty : call.Thread.ReadText(address);
        if (path.Length == 0 && (flags & EmptyPath) != 0)
        {
            return (int)folder == WorkingFolder ? Resolve(call.Process, ".", followsLast: true) : Of(call, folder);
        }

        return At(call, folder, path, followsLast: (flags & NoFollow) == 0);
    }

    public static Target At(SystemCall call, long folder, string path, bool followsLast) =>
        (int)folder == WorkingFolder || path is [] or ['/', ..] ? Resolve(call.Process, path, followsLast)
        : Of(call, folder) switch
        {
            { File: HostedFile { Inode: null } open } => Resolve(call.Process, $"/{open.Path}", path, followsLast),
            { Error: var error } => new Target(error != 0 ? error : ErrorNumber.NotDirectory),
        };

    /// <summary>Finds a simulated or real descriptor.</summary>
    public static Target Of(SystemCall call, long descriptor) => call.Process.Descriptors.Get<OpenFile>((int)descriptor) switch
    {
        HostedFile file => new Target(0, file.Path, file),
        PlainFile file => new Target(0, file.Place, file),
        { } file => new Target(0, File: file),
        null when DescriptorCalls.IsReal((int)descriptor)
            && new FileInfo($"/proc/{call.Thread.Tracee.Id}/fd/{(int)descriptor}").LinkTarget is { } path =>
            new Target(0, Of(call.Program).Lower.PlaceOf(path)),
        null => new Target(ErrorNumber.BadDescriptor),
    };

    /// <summary>The node on the simulated disk, if there is one.</summary>
    public DiskNode? NodeOf(Target target) => target.File switch
    {
        HostedFile file => _program.Files.NodeOf(file),
        null => MachineFiles.Node(_program.Machine, target.Place),
        _ => null,
    };

    /// <summary>Returns null if the target does not exist.</summary>
    public NodeStatus? StatusOf(Target target)
    {
        if (target.File is { } file)
        {
            return StatusOf(file);
        }

        if (NodeOf(target) is not { } node)
        {
            return Lower.Find(target.Place)?.Status;
        }

        _program.Files.InheritAttributes(node, target.Place);
        return FileOverlay.StatusOf(node, target.Place);
    }

    public NodeStatus StatusOf(OpenFile file)
    {
        const int OwnerPermissions = 0b110_000_000;
        return file switch
        {
            HostedFile { Inode: null } folder => StatusOf(new Target(0, folder.Path)) ?? FileOverlay.StatusOf(node: null, folder.Path),
            HostedFile open => FileOverlay.StatusOf(open.Inode, open.Path),
            PlainFile plain => plain.Status,
            NamedPipeEnd end => FileOverlay.StatusOf(end.Pipe.Inode, string.Empty),
            _ => new NodeStatus(
                file is HostedSocket and not UnixSocket { IsPipe: true } ? NodeStatus.Socket | NodeStatus.AllPermissions
                    : NodeStatus.Pipe | OwnerPermissions,
                NumberOf(file),
                Length: 0),
        };
    }

    /// <summary>Identifies an open file. For a pipe or a socket, it is the inode number.</summary>
    public long NumberOf(OpenFile file) => _streamNumbers.GetValue(file, _ => new(FirstStreamNumber + _streams++)).Value;

    private static Target Resolve(NativeProcess process, string folder, string path, bool followsLast)
    {
        NativeLowerFiles lower = Of(process.Program).Lower;
        lower.Self = process;
        string full = path is [] or ['/', ..] ? path : $"{folder}/{path}";
        int error = MachineFiles.Resolve(process.Program.Machine, lower, full, followsLast, out string place);
        return new Target(RemovedFolders.IsInside(place) ? ErrorNumber.NoSuchFile : error, place);
    }
}
