using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

/// <content>Creates, renames and removes names. The caller has applied its umask to each mode.</content>
internal sealed partial class FileOverlay
{
    public FileOperation CreateFolder(string place, int mode) => Create(place, InotifyMask.IsFolder, image =>
    {
        image.CreateDirectory(place, isDurable: !HasJournal);
        Initialize(image.FindDirectory(place), mode);
    });

    /// <summary>A link is an empty file with an attribute, so its name is as durable as that of any file.</summary>
    public FileOperation CreateSymbolicLink(string place, string target) => target.Length == 0 ? FileOperation.Ends(ErrorNumber.NoSuchFile)
        : Create(place, InotifyMask.None, image => CreateEmpty(image, place, NodeStatus.AllPermissions).LinkTarget = target);

    /// <summary>Creates an empty file, or the name of a Unix socket or a pipe. Fails with EEXIST if the name is taken.</summary>
    public FileOperation CreateNode(string place, int? specialType, int mode) =>
        Create(place, InotifyMask.None, image => CreateEmpty(image, place, mode).SpecialType = specialType);

    public FileOperation CreateHardLink(string source, string target) =>
        !Exists(source) ? FileOperation.Ends(ErrorNumber.NoSuchFile)
        : Exists(target) ? FileOperation.Ends(ErrorNumber.FileExists)
        : CopyUp(source) != 0 ? FileOperation.Ends(ErrorNumber.CrossDevice)
        : MachineFiles.IsFolder(Machine, source) ? FileOperation.Ends(ErrorNumber.NotPermitted)
        : MachineFiles.Find(Machine, source) is null || IsReadOnly(source) ? FileOperation.Ends(ErrorNumber.CrossDevice)
        : Create(target, InotifyMask.None, image => image.Link(source, target));

    public FileOperation Unlink(string place)
    {
        int error = IsFolder(place) ? ErrorNumber.IsDirectory : PrepareRemoval(place);
        return error != 0 ? FileOperation.Ends(error) : Change(place, InotifyMask.Deleted, image => image.Delete(place));
    }

    public FileOperation RemoveFolder(string place)
    {
        if (Exists(place) && !IsFolder(place))
        {
            return FileOperation.Ends(ErrorNumber.NotDirectory);
        }

        int error = HasEntries(place) && !IsReadOnly(place) ? ErrorNumber.DirectoryNotEmpty : PrepareRemoval(place);
        return error != 0 ? FileOperation.Ends(error)
            : Change(place, InotifyMask.Deleted | InotifyMask.IsFolder, image => image.MoveDirectory(place, target: null, !HasJournal));
    }

    public FileOperation Rename(string source, string target)
    {
        bool isFolder = IsFolder(source);
        int error = !Exists(source) ? ErrorNumber.NoSuchFile
            : target.StartsWith($"{source}/", StringComparison.Ordinal) ? ErrorNumber.InvalidArgument
            : source.StartsWith($"{target}/", StringComparison.Ordinal) ? ErrorNumber.DirectoryNotEmpty
            : Exists(target) && IsFolder(target) != isFolder ? (isFolder ? ErrorNumber.NotDirectory : ErrorNumber.IsDirectory)
            : IsReadOnly(source) || IsReadOnly(target) ? ErrorNumber.ReadOnlyFileSystem
            : isFolder && source != target && HasEntries(target) ? ErrorNumber.DirectoryNotEmpty
            : CopyUpTree(source);
        error = error != 0 ? error : CopyUpTree(target, discards: true);

        // Nothing happens if both names are of one file.
        bool isSame = MachineFiles.Node(Machine, source) == MachineFiles.Node(Machine, target);
        return error != 0 || isSame ? FileOperation.Ends(error) : FileOperation.Waits(async () =>
        {
            await CopyUpParentAsync(target);
            await Disk.ChangeNamesAsync(source, image =>
            {
                Move(image, source, target, isFolder);
                WriteBackNamesLater(source);
            });

            // No two renames end in the same step.
            int cookie = (int)Machine.World.Scheduler.Steps;
            InotifyMask kind = isFolder ? InotifyMask.IsFolder : InotifyMask.None;
            Notify(source, InotifyMask.MovedFrom | kind, cookie);
            Notify(target, InotifyMask.MovedTo | kind, cookie);
            return 0;
        });
    }

    private void Move(DiskImage image, string source, string target, bool isFolder)
    {
        if (!isFolder)
        {
            image.Rename(source, target, isAtomic: HasJournal);
            return;
        }

        if (image.FindDirectory(source) is not null && image.FindDirectory(target) is not null)
        {
            image.MoveDirectory(target, target: null, isDurable: !HasJournal);
        }

        image.MoveDirectory(source, target, isDurable: !HasJournal);
    }

    private int PrepareRemoval(string place) => Exists(place) ? CopyUpTree(place, discards: true) : ErrorNumber.NoSuchFile;

    private bool HasEntries(string place) => Machine.Disk.Image.FindDirectory(place) is { Visible.Count: > 0 } || Lower.Names(place).Any();

    private DiskInode CreateEmpty(DiskImage image, string place, int mode)
    {
        DiskInode file = image.Open(place, FileOpenMode.CreateNew);
        image.Close(file);
        Initialize(file, mode);
        return file;
    }

    // Another thread may take the name while the call waits for the disk.
    private FileOperation Create(string place, InotifyMask kind, Action<DiskImage> create)
    {
        if (Exists(place) || !Exists(DiskPath.DirectoryOf(place)))
        {
            return FileOperation.Ends(Exists(place) ? ErrorNumber.FileExists : ErrorNumber.NoSuchFile);
        }

        (int, int)? creator = Lower.Creator;
        return Change(place, InotifyMask.Created | kind, image =>
        {
            if (image.FindDirectory(place) is not null)
            {
                throw new DiskException(DiskError.AlreadyExists, place, "a folder of that name exists");
            }

            image.CreateDirectory(DiskPath.DirectoryOf(place));
            create(image);
            MachineFiles.Node(Machine, place)?.Owner ??= creator;
        });
    }

    private FileOperation Change(string place, InotifyMask what, Action<DiskImage> change) =>
        IsReadOnly(place) ? FileOperation.Ends(ErrorNumber.ReadOnlyFileSystem) : FileOperation.Waits(async () =>
        {
            await Disk.ChangeNamesAsync(place, image =>
            {
                change(image);
                WriteBackNamesLater(place);
            });
            Notify(place, what);
            return 0;
        });

    // A call can take effect after its process has crashed, and then never reports its change.
    private void WriteBackNamesLater(string place)
    {
        if (HasJournal && Machine.Disk.Image.FindDirectory(DiskPath.DirectoryOf(place)) is { } folder)
        {
            Machine.Disk.WriteBackLater(folder);
        }
    }

    // Creates the parent folder if so far it exists only in the lower layer.
    private ValueTask CopyUpParentAsync(string place) =>
        DiskPath.DirectoryOf(place) is { Length: > 0 } parent && !MachineFiles.Exists(Machine, parent) && Lower.Exists(parent)
            ? Disk.CreateDirectoryAsync(parent, CancellationToken.None) : default;
}
