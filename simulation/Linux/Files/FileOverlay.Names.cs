using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Linux.Files;

/// <content>Creates, renames and removes names. The caller has applied its umask to each mode.</content>
internal sealed partial class FileOverlay
{
    public FileOperation CreateFolder(string place, int mode) => Create(place, FileChanges.IsFolder, image =>
    {
        image.CreateDirectory(place);
        Initialize(image.FindDirectory(place), mode);
    });

    /// <summary>A link is an empty file with an attribute, so its name is as durable as that of any file.</summary>
    public FileOperation CreateSymbolicLink(string place, string target) => target.Length == 0 ? FileOperation.Ends(ErrorNumber.NoSuchFile)
        : Create(place, FileChanges.None, image => CreateEmpty(image, place, NodeStatus.AllPermissions).LinkTarget = target);

    /// <summary>Creates the name of a Unix socket. As on Linux, it outlives a crash. Fails with EEXIST if the name is taken.</summary>
    public FileOperation CreateSocket(string place, int mode) =>
        Create(place, FileChanges.None, image => CreateEmpty(image, place, mode).IsSocket = true);

    public FileOperation CreateHardLink(string source, string target) =>
        !Exists(source) ? FileOperation.Ends(ErrorNumber.NoSuchFile)
        : Exists(target) ? FileOperation.Ends(ErrorNumber.FileExists)
        : MachineFiles.IsFolder(Machine, source) ? FileOperation.Ends(ErrorNumber.NotPermitted)
        : MachineFiles.Find(Machine, source) is null || IsReadOnly(source) ? FileOperation.Ends(ErrorNumber.CrossDevice)
        : Create(target, FileChanges.None, image => image.Link(source, target));

    public FileOperation Unlink(string place) =>
        MachineFiles.IsFolder(Machine, place) ? FileOperation.Ends(ErrorNumber.IsDirectory)
        : MachineFiles.Find(Machine, place) is null ? FileOperation.Ends(MissingError(place))
        : Change(place, FileChanges.Deleted, image => image.Delete(place));

    public FileOperation RemoveFolder(string place) =>
        MachineFiles.Find(Machine, place) is not null ? FileOperation.Ends(ErrorNumber.NotDirectory)
        : Lower.Exists(place) ? FileOperation.Ends(ErrorNumber.ReadOnlyFileSystem)
        : HasEntries(place) && !IsReadOnly(place) ? FileOperation.Ends(ErrorNumber.DirectoryNotEmpty)
        : Change(place, FileChanges.Deleted | FileChanges.IsFolder, image => image.MoveDirectory(place, target: null));

    public FileOperation Rename(string source, string target)
    {
        bool isFolder = MachineFiles.IsFolder(Machine, source) && !Lower.Exists(source);
        int error = !isFolder && MachineFiles.Find(Machine, source) is null ? MissingError(source)
            : !isFolder && (target.Length == 0 || MachineFiles.IsFolder(Machine, target)) ? ErrorNumber.IsDirectory
            : isFolder && MachineFiles.Find(Machine, target) is not null ? ErrorNumber.NotDirectory
            : target.StartsWith($"{source}/", StringComparison.Ordinal) ? ErrorNumber.InvalidArgument
            : IsReadOnly(source) || IsReadOnly(target) || (isFolder && Lower.Exists(target)) ? ErrorNumber.ReadOnlyFileSystem
            : source != target && HasEntries(target) ? ErrorNumber.DirectoryNotEmpty
            : 0;
        return error != 0 || source == target ? FileOperation.Ends(error) : FileOperation.Waits(async () =>
        {
            await CopyUpParentAsync(target);
            await Disk.ChangeNamesAsync(source, image => Move(image, source, target, isFolder));

            // No two renames end in the same step.
            int cookie = (int)Machine.World.Scheduler.Steps;
            FileChanges kind = isFolder ? FileChanges.IsFolder : FileChanges.None;
            Notify(source, FileChanges.MovedFrom | kind, cookie);
            Notify(target, FileChanges.MovedTo | kind, cookie);
            return 0;
        });
    }

    private static void Move(DiskImage image, string source, string target, bool isFolder)
    {
        if (!isFolder)
        {
            image.Rename(source, target);
            return;
        }

        if (image.FindDirectory(source) is not null && image.FindDirectory(target) is not null)
        {
            image.MoveDirectory(target, target: null);
        }

        image.MoveDirectory(source, target);
    }

    private bool HasEntries(string place) => Machine.Disk.Image.FindDirectory(place) is { Visible.Count: > 0 };

    private DiskInode CreateEmpty(DiskImage image, string place, int mode)
    {
        DiskInode file = image.Open(place, FileOpenMode.CreateNew);
        image.Close(file);
        Initialize(file, mode);
        return file;
    }

    // Another thread may take the name while the call waits for the disk.
    private FileOperation Create(string place, FileChanges kind, Action<DiskImage> create) =>
        Exists(place) ? FileOperation.Ends(ErrorNumber.FileExists)
        : !Exists(DiskPath.DirectoryOf(place)) ? FileOperation.Ends(ErrorNumber.NoSuchFile)
        : Change(place, FileChanges.Created | kind, image =>
        {
            if (image.FindDirectory(place) is not null)
            {
                throw new DiskException(DiskError.AlreadyExists, place, "a folder of that name exists");
            }

            image.CreateDirectory(DiskPath.DirectoryOf(place));
            create(image);
        });

    private FileOperation Change(string place, FileChanges what, Action<DiskImage> change) =>
        IsReadOnly(place) ? FileOperation.Ends(ErrorNumber.ReadOnlyFileSystem) : FileOperation.Waits(async () =>
        {
            await Disk.ChangeNamesAsync(place, change);
            Notify(place, what);
            return 0;
        });

    // Creates the parent folder if so far it exists only in the lower layer.
    private ValueTask CopyUpParentAsync(string place) =>
        DiskPath.DirectoryOf(place) is { Length: > 0 } parent && !MachineFiles.Exists(Machine, parent) && Lower.Exists(parent)
            ? Disk.CreateDirectoryAsync(parent, CancellationToken.None) : default;
}
