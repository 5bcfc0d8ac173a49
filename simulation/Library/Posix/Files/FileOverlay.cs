// Reading does not change the access time.

using System.Text;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Files;

/// <summary>
/// What the file calls of .NET and native programs do. A place is a resolved path on the simulated disk (see <see cref="MachineFiles"/>).
/// Permissions are stored but not enforced, as for root, so that a run does not depend on the user who starts it.
/// </summary>
internal sealed partial class FileOverlay(MachineProgram program)
{
    private const int FolderPermissions = 0b111_101_101, FilePermissions = 0b110_100_100;

    /// <summary>Reports a change of a place to the program's watchers, with the cookie that pairs the two halves of a rename.</summary>
    public Action<string, InotifyMask, int>? Watcher { get; set; }

    public LowerFiles Lower { get => field ??= new(program.Machine, program.Shared); set; }

    /// <summary>Whether calls that need only the caches of Linux take no time, as long as no fault can strike them.</summary>
    public bool UsesCaches { get; set; }

    /// <summary>
    /// Whether changes become durable after the usual delays of ext4, and a move between folders as a whole. Otherwise folders and modes
    /// are durable at once, and all else only after a flush.
    /// </summary>
    public bool HasJournal { get; set; }

    private Machine Machine => program.Machine;

    private ProcessDisk Disk => (ProcessDisk)program.Platform.Disk;

    /// <summary>Completes an operation. Returns 0, a count, or a negated errno.</summary>
    public async ValueTask<long> RunAsync(FileOperation operation)
    {
        program.Causes.CountDiskCalls(1);
        try
        {
            return operation.Work is null ? operation.Result : await operation.Work();
        }
        catch (DiskException failure)
        {
            return -Report(failure);
        }
        catch (ObjectDisposedException)
        {
            // Another thread has closed the file between two steps of the call.
            return -ErrorNumber.BadDescriptor;
        }
        finally
        {
            program.Causes.CountDiskCalls(-1);
        }
    }

    public bool Exists(string place) => MachineFiles.Exists(Machine, place) || Lower.Exists(place);

    public bool IsFolder(string place) =>
        MachineFiles.Node(Machine, place) is { } node ? node is DiskDirectory : Lower.Describe(place)?.Status.Type == NodeStatus.Folder;

    public bool IsReadOnly(string place) => program.Shared.IsReadOnly(Machine, place);

    /// <summary>The errno of a change to a place that is not on the simulated disk, and cannot be copied to it.</summary>
    public int MissingError(string place) => Lower.Exists(place) ? ErrorNumber.ReadOnlyFileSystem : ErrorNumber.NoSuchFile;

    public DiskNode? NodeOf(HostedFile file) => file.Inode ?? MachineFiles.Node(Machine, file.Path);

    /// <summary>Describes a node, or a folder that has none.</summary>
    public static NodeStatus StatusOf(DiskNode? node, string place)
    {
        // The disk numbers only files. Programs compare the numbers of folders, for instance before they move one.
        NodeStatus status = node switch
        {
            DiskInode { LinkTarget: { } target } link =>
                new(NodeStatus.Link | NodeStatus.AllPermissions, link.Id, Encoding.UTF8.GetByteCount(target)),
            DiskInode file => new(
                (file.SpecialType ?? NodeStatus.Regular) | (file.Mode ?? FilePermissions), file.Id, file.Visible.Length),
            _ => new(NodeStatus.Folder | (node?.Mode ?? FolderPermissions), (long)(StableHash.Of(place) >> 1), 0),
        };
        return status with
        {
            Links = (node as DiskInode)?.Links ?? 1,
            Owner = node?.Owner,
            AccessedAt = node?.AccessedAt,
            WrittenAt = node?.WrittenAt,
            ChangedAt = node?.ChangedAt,
        };
    }

    /// <summary>Changes the mode or the times of a node, which is null if the place is not simulated. Returns an errno, or 0.</summary>
    public int ChangeAttributes(DiskNode? node, string place, Action<DiskNode> change)
    {
        if (node is null && CopyUp(place, followsLink: true) is var error and not 0)
        {
            return error;
        }

        node ??= MachineFiles.Node(Machine, place);
        if (node is null || IsReadOnly(place))
        {
            return node is null ? MissingError(place) : ErrorNumber.ReadOnlyFileSystem;
        }

        int? former = node.Mode;
        change(node);
        if (HasJournal && node.Mode != former && Machine.Disk.Image.FindDirectory(DiskPath.DirectoryOf(place)) is { } folder)
        {
            Machine.Disk.Image.NoteMode(node, folder, former);
            Machine.Disk.WriteBackLater(folder);
        }

        node.ChangedAt = Machine.Clock.WallTime;
        Notify(place, InotifyMask.Attributes | (node is DiskDirectory ? InotifyMask.IsFolder : InotifyMask.None));
        return 0;
    }

    /// <summary>Notes a change of the content of a file, or of the names in a folder.</summary>
    public void Touch(DiskNode? node)
    {
        node?.WrittenAt = node.ChangedAt = Machine.Clock.WallTime;
        if (HasJournal && node is not null)
        {
            Machine.Disk.WriteBackLater(node);
        }
    }

    private int Report(DiskException failure)
    {
        int error = failure.Error switch
        {
            DiskError.NotFound => ErrorNumber.NoSuchFile,
            DiskError.AlreadyExists => ErrorNumber.FileExists,
            DiskError.Full => ErrorNumber.NoSpace,
            DiskError.InUse => ErrorNumber.TryAgain,
            _ => ErrorNumber.InputOutput,
        };
        if (error is ErrorNumber.NoSpace or ErrorNumber.InputOutput)
        {
            program.Causes.OnDiskError(isFull: error == ErrorNumber.NoSpace);
        }

        return error;
    }

    private void Initialize(DiskNode? node, int mode)
    {
        Touch(node);
        node?.AccessedAt = node.WrittenAt;
        node?.Mode = mode & NodeStatus.PermissionBits;
    }

    // A changed name also counts as a write to its folder.
    private void Notify(string place, InotifyMask what, int cookie = 0)
    {
        if ((what & (InotifyMask.Created | InotifyMask.Deleted | InotifyMask.MovedFrom | InotifyMask.MovedTo)) != 0)
        {
            Touch(Machine.Disk.Image.FindDirectory(DiskPath.DirectoryOf(place)));
        }

        Watcher?.Invoke(place, what, cookie);
    }

    public void Notify(HostedFile file, InotifyMask what)
    {
        if (Watcher is not null && MachineFiles.CurrentPathOf(Machine, file) is { } place)
        {
            Notify(place, what);
        }
    }
}
