// A real file or folder is copied when a program changes, moves or deletes it; a copy of more than 256 MiB or 10,000 entries fails with
// EROFS. Other real links to the file keep the old content, and so do the open descriptors of a hosted program.

using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;

namespace SimGraph.Posix.Files;

/// <content>
/// Copies a real file to the simulated disk before a program changes it. That takes no time and suffers no faults, as if the file had
/// always been there, so a power loss can bring back its content. Each method returns an errno, or 0 also if there is nothing to copy.
/// </content>
internal sealed partial class FileOverlay
{
    private const long CopiedBytesMax = 256 << 20;
    private const int CopiedEntriesMax = 10_000;

    /// <summary>Gives the attributes of an image's folder to the folder that the disk has created only to hold its new entries.</summary>
    public void InheritAttributes(DiskNode node, string place)
    {
        if (node is DiskDirectory { Mode: null } && Lower.Describe(place)?.Status is { Owner: { } owner } status)
        {
            (node.Mode, node.Owner) = (status.Mode & NodeStatus.PermissionBits, owner);
            node.WrittenAt ??= status.WrittenAt;
        }
    }

    /// <summary>Copies a file, or a folder without its entries.</summary>
    /// <param name="place">The place.</param>
    /// <param name="followsLink">Whether a real link is replaced by a copy of its target.</param>
    /// <param name="discards">Whether the content is about to be discarded, so that a file may have any length.</param>
    public int CopyUp(string place, bool followsLink = false, bool discards = false)
    {
        if (MachineFiles.Node(Machine, place) is { } present)
        {
            InheritAttributes(present, place);
            return 0;
        }

        if (Lower.Describe(place, followsLink) is not var (status, path, link))
        {
            return 0;
        }

        bool isTooLong = status.Length > CopiedBytesMax;
        if (!MayCopy(place) || (isTooLong && !discards) || status.Type is not (NodeStatus.Regular or NodeStatus.Folder or NodeStatus.Link))
        {
            return ErrorNumber.ReadOnlyFileSystem;
        }

        SparseBytes? content = status.Type == NodeStatus.Regular && !isTooLong ? Lower.Read(path) : new SparseBytes();
        if (content is null)
        {
            return ErrorNumber.AccessDenied;
        }

        try
        {
            DiskImage image = Machine.Disk.Image;
            DiskNode copy = status.Type == NodeStatus.Folder ? image.PreloadFolder(place) : image.Preload(place, content);
            (copy.Mode, copy.Owner, copy.LinkTarget) = (status.Mode & NodeStatus.PermissionBits, status.Owner, link);
            copy.AccessedAt = copy.WrittenAt = copy.ChangedAt = status.WrittenAt;
            if (copy is DiskInode)
            {
                LowerFiles.ReplacedOn(image).Add(place);
            }

            if (status.Type == NodeStatus.Regular && !isTooLong)
            {
                Lower.NoteCopy(place);
            }

            return 0;
        }
        catch (DiskException failure)
        {
            Machine.Disk.NoteFailure(Machine.Process!, failure);
            return Report(failure);
        }
    }

    /// <summary>Copies a file, or a folder with everything in it, so that its name can be moved or removed.</summary>
    private int CopyUpTree(string root, bool discards = false)
    {
        if (!Lower.Exists(root))
        {
            return 0;
        }

        List<string> places = [root];
        long bytes = 0;
        for (int i = 0; i < places.Count; i++)
        {
            string place = places[i];
            NodeStatus? status = Lower.Describe(place)?.Status;
            bytes += status is { Type: NodeStatus.Regular } file && !discards ? file.Length : 0;
            if (!MayCopy(place) || bytes > CopiedBytesMax || places.Count > CopiedEntriesMax)
            {
                return ErrorNumber.ReadOnlyFileSystem;
            }

            if (status is { Type: NodeStatus.Folder })
            {
                places.AddRange(Lower.Names(place).Select(name => DiskPath.Join(place, MachineFiles.Encode(name))));
            }
        }

        int error = places.Select(place => CopyUp(place, discards: discards)).FirstOrDefault(static error => error != 0);
        if (error == 0)
        {
            LowerFiles.ReplacedOn(Machine.Disk.Image).Add(root);
        }

        return error;
    }

    private bool MayCopy(string place) => place.Split('/') is not (["" or "proc" or "sys", ..] or ["dev"] or ["dev", not "shm", ..])
        && !IsReadOnly(place) && Lower.RealPathOf(place) is not null;
}
