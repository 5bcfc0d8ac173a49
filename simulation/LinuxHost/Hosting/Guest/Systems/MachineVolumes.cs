using SimGraph.Hosting.Guest.Runtime.Threads;
// The content of a volume is placed on the machine's simulated disk, where it is durable from the start. The program can then change,
// rename and delete it, and all disk faults apply to it, while the real source is only ever read.

using System.Text;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using static SimGraph.Posix.Files.MachineFiles;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>The volumes of a service on the disk of one machine.</summary>
internal sealed class MachineVolumes(HostedService service, SimulatedDisk disk)
{
    private readonly Dictionary<string, ImageIndex> _images = [];
    private DiskImage? _filled;

    // Each volume comes after those that contain it.
    private (string Place, ServiceVolume Volume)[] Volumes => field ??=
        [.. service.Volumes.Select(volume => (Place: PlaceOf(volume.Target), volume)).OrderBy(static mount => mount.Place.Length)];

    private DiskImage Image => disk.Image;

    /// <summary>Whether a path of the simulated disk is in a read-only volume.</summary>
    public bool IsReadOnly(string place) => Volumes.LastOrDefault(mount => IsWithin(place, mount.Place)).Volume is { IsReadOnly: true };

    /// <summary>The image of a program that has one.</summary>
    public ImageIndex FilesOf(HostedProgram program) =>
        _images.GetValueOrDefault(program.Path) ?? (_images[program.Path] = ImageIndex.Load(program.Path));

    /// <summary>Fills the volumes if the disk is new or wiped, and creates the folders that the next program expects.</summary>
    public void Mount(HostedProgram program, FolderMounts mounts)
    {
        bool isFull = Image.IsFull;
        Image.IsFull = false;
        if (_filled != Image)
        {
            _filled = Image;
            FillAll();
        }

        foreach (string folder in ExpectedFolders(program).Select(PlaceOf))
        {
            if (!IsInFile(folder))
            {
                Image.CreateDirectory(folder);
            }
        }

        if (service.WorkingFolder is null && program.Root is null)
        {
            LinkVolumes(program, mounts);
        }

        foreach ((string path, string text) in EntryScript.FilesOf(program).Where(file => !IsInFile(PlaceOf(file.Path))))
        {
            Image.Preload(PlaceOf(path), Encoding.UTF8.GetBytes(text)).Mode = NodeStatus.AllPermissions;
        }

        Image.IsFull = isFull;
    }

    /// <summary>Deletes everything outside the volumes, as replacing a container does. No process may be using the disk.</summary>
    public void DiscardOtherFiles()
    {
        Discard(string.Empty);
        LowerFiles.ReplacedOn(Image).RemoveWhere(place => !Volumes.Any(mount => IsWithin(place, mount.Place)));
    }

    // A folder on the disk would hide a link of the image, such as /var/run.
    private string PlaceOf(string path) => service.Program.Root is null ? PathOf(path) : FilesOf(service.Program).PlaceOf(path);

    private string[] ExpectedFolders(HostedProgram program)
    {
        if (program.Root is not null)
        {
            // The generated files need /etc, which an image may lack.
            return ["/etc", service.WorkingFolder ?? "/"];
        }

        string[] folders = service.WorkingFolder is null ? [] : [service.ImageFolder, service.WorkingFolder];
        string[] temporary = service.WorkingFolder is null && !ProgramKind.IsNative(program.Path) ? [ProgramUser.TemporaryFolder] : [];
        return [.. folders, .. temporary, ProgramEnvironment.HomeOf(service)];
    }

    private void FillAll()
    {
        if (service.FirstBoot is { } boot)
        {
            SavedDisk.Load(boot.Folder, Image);
            return;
        }

        Array.ForEach(Volumes, mount => Fill(mount.Place, mount.Volume.Source));
    }

    // Outside a container, a program does not run in the image's folder, where its volumes are.
    private void LinkVolumes(HostedProgram program, FolderMounts mounts)
    {
        string image = $"{PathOf(service.ImageFolder)}/", own = mounts.PlaceOf(Path.GetFullPath(program.Path));
        string[] folders = [DiskPath.DirectoryOf(own), mounts.PlaceOf(Path.GetFullPath(program.WorkingFolder ?? "."))];
        foreach ((string place, _) in Volumes)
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
        else
        {
            foreach ((string path, string real, RealFiles.Status status) in VolumeContent.Of(source))
            {
                UsedInputs.Current?.AddPath(status.Type == NodeStatus.Folder ? $"{real}/" : real);
                string place = PathOf($"/{target}{path}");
                if (status.Type == NodeStatus.Folder)
                {
                    Image.CreateDirectory(place);
                    Image.FindDirectory(place)!.Mode = status.Permissions;
                }
                else
                {
                    DiskInode file = Image.Preload(place, VolumeContent.Read(real, status));
                    file.Mode = status.Permissions;
                    file.LinkTarget = status.Type == NodeStatus.Link ? new FileInfo(real).LinkTarget : null;
                }
            }
        }

        // As in Docker, a new volume starts with what the image has at its place.
        Image.FindDirectory(target)?.IsVolume = source is not null || service.Program.Root is null;
    }

    private void Discard(string folder)
    {
        foreach (string place in EntriesOf(folder).Where(place => !Volumes.Any(mount => mount.Place == place)))
        {
            if (Image.FindDirectory(place) is not null && Volumes.Any(mount => IsWithin(mount.Place, place)))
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
