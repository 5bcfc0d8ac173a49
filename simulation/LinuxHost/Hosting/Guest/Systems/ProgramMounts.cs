// A container has the program's own folder at /app. Other programs and tests find files relative to their folder, such as ../../../data or
// the solution, so their whole source tree appears there.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native.Files;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Chooses the real folders that a program sees at fixed places.</summary>
internal static class ProgramMounts
{
    private const string ProgramPlace = "app", WorkingPlace = "workdir";

    /// <param name="service">Outside a container, its own program decides, so that all programs of a machine see the same files.</param>
    /// <param name="program">The full path of the program that starts.</param>
    public static FolderMount[] Of(HostedService service, string program)
    {
        if (service.Program.Root is not null)
        {
            return [];
        }

        if (service.LocaleFolder is { } locale)
        {
            var mount = new FolderMount(DefaultLocale.Place, MachineFiles.PathOf(locale)) { KeepsParent = false };
            return [mount, .. Of(service with { LocaleFolder = null }, program)];
        }

        // A volume at a real path must stay reachable by that path.
        bool HasVolume(FolderMount mount) =>
            service.Volumes.Any(volume => MachineFiles.IsWithin(MachineFiles.PathOf(volume.Target), mount.Source));
        return service.WorkingFolder is null ? Array.FindAll(OfTrees(service.Program), mount => !HasVolume(mount))
            : [.. OfContainer(service, program).Select(mount => HasVolume(mount) ? mount with { RedirectsSource = false } : mount)];
    }

    private static FolderMount[] OfContainer(HostedService service, string program)
    {
        // An installed shell has no files of its own, and takes those of the program that it starts.
        string own = Path.GetDirectoryName(program)!;
        own = SourceTree.IsInstalled(own) && ProgramKind.IsNative(program) ? service.Program.WorkingFolder ?? own : own;
        var mount = new FolderMount(MachineFiles.PathOf(service.ImageFolder), MachineFiles.PathOf(own));
        bool isSeparate = mount.Place.Length == 0 || !MachineFiles.IsWithin(mount.Source, mount.Place);
        isSeparate &= !SourceTree.IsShared(own) && !MachineFiles.IsWithin(mount.Place, mount.Source);
        mount = mount with { RedirectsSource = isSeparate };
        if (ProgramKind.IsNative(program))
        {
            // An installed server finds its files relative to its real path.
            return service.WorkingFolder == service.ImageFolder && !SourceTree.IsInstalled(own) ? [mount] : [];
        }

        mount = mount with { KeepsParent = false };
        string webPlace = MachineFiles.PathOf($"{service.ImageFolder}/{ProgramContent.WebRoot}");
        return ProgramContent.FindProjectWebRoot(program) is { } web
            ? [mount with { Place = webPlace, Source = MachineFiles.PathOf(web) }, mount] : [mount];
    }

    private static FolderMount[] OfTrees(HostedProgram program)
    {
        string path = Path.GetFullPath(program.Path);
        string? working = SourceTree.Of(Path.GetFullPath(program.WorkingFolder ?? "."));
        string? own = ProgramKind.IsNative(path) ? null : SourceTree.Of(Path.GetDirectoryName(path)!);
        if (own is null || (working is not null && MachineFiles.IsWithin(own, working)))
        {
            (own, working) = (working, null);
        }

        // A tree that really is in /app stays there.
        if (own is null || MachineFiles.IsWithin(own, ProgramPlace) || MachineFiles.IsWithin(working ?? own, ProgramPlace))
        {
            return [];
        }

        return working is null || MachineFiles.IsWithin(working, own) || MachineFiles.IsWithin(working, WorkingPlace)
            ? [new(ProgramPlace, own)] : [new(ProgramPlace, own), new(WorkingPlace, working)];
    }
}
