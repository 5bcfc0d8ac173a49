// The content of a volume is placed on the machine's simulated disk, where it is durable from the start. The program can then change,
// rename and delete it, and all disk faults apply to it, while the real source is only ever read.

using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using static SimGraph.Hosting.Linux.Files.MachineFiles;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>The volumes of a service on the disk of one machine.</summary>
internal sealed class MachineVolumes(HostedService service, SimulatedDisk disk)
{
    // Each volume comes after those that contain it.
    private readonly (string Place, ServiceVolume Volume)[] _volumes =
    [
        .. service.Volumes.Select(static volume => (Place: PathOf(volume.Target), volume))
            .OrderBy(static mount => mount.Place.Length),
    ];

    private DiskImage? _filled;

    private DiskImage Image => disk.Image;

    /// <summary>Whether a path of the simulated disk is in a read-only volume.</summary>
    public bool IsReadOnly(string place) => _volumes.LastOrDefault(mount => IsWithin(place, mount.Place)).Volume is { IsReadOnly: true };

    /// <summary>Fills the volumes if the disk is new or wiped, and creates the folders that the next program expects.</summary>
    public void Mount(HostedProgram program, FolderMounts mounts)
    {
        bool isFull = Image.IsFull;
        Image.IsFull = false;
        if (_filled != Image)
        {
            _filled = Image;
            Array.ForEach(_volumes, mount => Fill(mount.Place, mount.Volume.Source));
        }

        string[] folders = service.WorkingFolder is null ? [] : [service.ImageFolder, service.WorkingFolder];
        string[] temporary = service.WorkingFolder is null && !ProgramKind.IsNative(program.Path) ? [ProgramUser.TemporaryFolder] : [];
        foreach (string folder in folders.Concat(temporary).Append(ProgramEnvironment.HomeOf(service)).Select(PathOf))
        {
            if (!IsInFile(folder))
            {
                Image.CreateDirectory(folder);
            }
        }

        if (service.WorkingFolder is null)
        {
            LinkVolumes(program, mounts);
        }

        Image.IsFull = isFull;
    }

    /// <summary>Deletes everything outside the volumes, as replacing a container does. No process may be using the disk.</summary>
    public void DiscardOtherFiles()
    {
        Discard(string.Empty);
        LowerFiles.ReplacedOn(Image).RemoveWhere(place => !_volumes.Any(mount => IsWithin(place, mount.Place)));
    }

    // Outside a container, a program does not run in the image's folder, where its volumes are.
    private void LinkVolumes(HostedProgram program, FolderMounts mounts)
    {
        string image = $"{PathOf(service.ImageFolder)}/", own = mounts.PlaceOf(Path.GetFullPath(program.Path));
        string[] folders = [DiskPath.DirectoryOf(own), mounts.PlaceOf(Path.GetFullPath(program.WorkingFolder ?? "."))];
        foreach ((string place, _) in _volumes)
        {
            IEnumerable<string> links = place.StartsWith(image, StringComparison.Ordinal)
                ? folders.Select(folder => DiskPath.Join(folder, place[image.Length..])) : [];
            foreach (string link in links.Where(link => !IsInFile(link) && Image.FindDirectory(link) is null && !IsWithin(own, link)))
            {
                Image.Preload(link, []).LinkTarget = Decode($"/{place}");
            }
        }
    }

    private bool IsInFile(string place) => place.Length > 0 && (Image.Find(place) is not null || IsInFile(DiskPath.DirectoryOf(place)));

    private void Fill(string target, string? source)
    {
        // A volume hides what an enclosing volume has at its place.
        for (string above = target; above.Length > 0; above = DiskPath.DirectoryOf(above))
        {
            Remove(above, isRecursive: above == target);
        }

        if (source is null)
        {
            Image.CreateDirectory(target);
        }

        foreach ((string path, string real, RealFiles.Status status) in source is null ? [] : VolumeContent.Of(source))
        {
            string place = PathOf($"/{target}{path}");
            if (status.Type == NodeStatus.Folder)
            {
                Image.CreateDirectory(place);
                Image.FindDirectory(place)!.Mode = status.Permissions;
            }
            else
            {
                DiskInode file = Image.Preload(place, VolumeContent.Read(real, status));
                (file.Mode, file.LinkTarget) = (status.Permissions, status.Type == NodeStatus.Link ? new FileInfo(real).LinkTarget : null);
            }
        }

        Image.FindDirectory(target)?.IsVolume = true;
    }

    private void Discard(string folder)
    {
        foreach (string place in EntriesOf(folder).Where(place => !_volumes.Any(mount => mount.Place == place)))
        {
            if (Image.FindDirectory(place) is not null && _volumes.Any(mount => IsWithin(mount.Place, place)))
            {
                Discard(place);
            }
            else
            {
                Remove(place, isRecursive: true);
            }
        }
    }

    private void Remove(string place, bool isRecursive)
    {
        if (Image.Find(place) is not null)
        {
            Image.Delete(place);
            Image.FindDirectory(DiskPath.DirectoryOf(place))!.Flush(Image.NamesMark);
        }
        else if (isRecursive && Image.FindDirectory(place) is not null)
        {
            Array.ForEach(EntriesOf(place), inner => Remove(inner, isRecursive: true));
            Image.MoveDirectory(place, target: null);
        }
    }

    private string[] EntriesOf(string folder) => [.. Image.FindDirectory(folder)!.Visible.Keys.Select(name => DiskPath.Join(folder, name))];
}
