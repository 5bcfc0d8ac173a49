using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Replaces the developer's home folder, name, time zone and culture with those of the run.</summary>
internal static class ProgramEnvironment
{
    private const string SearchPath = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private const string HomeOfRoot = "/root";

    /// <summary>Whether a variable describes the developer's account, so that no program inherits it.</summary>
    public static bool IsPersonal(string name) =>
        name is "HOME" or "USER" or "USERNAME" or "LOGNAME" or "MAIL" or "HOSTNAME" or "PWD" or "OLDPWD" or "APPDATA" or "TMPDIR" or "TMP"
            or "TEMP" or "TZ" or "LANG" or "LANGUAGE"
        || name.Split('_') is ["LC" or "XDG" or "TESTCONTAINERS", _, ..]
            or ["DOCKER", "HOST" or "CONTEXT" or "CONFIG" or "TLS" or "CERT" or "AUTH" or "API", ..];

    /// <summary>A service whose volumes are in /root expects to run as root.</summary>
    public static string HomeOf(HostedService service)
    {
        bool HasVolumeIn(string home) => service.Volumes.Any(volume => MachineFiles.IsWithin(volume.Target, home));
        return HasVolumeIn(HomeOfRoot) && !HasVolumeIn(ProgramUser.Home) ? HomeOfRoot : ProgramUser.Home;
    }

    /// <summary>Adds the settings of the run to the command of a service.</summary>
    public static HostedCommand Complete(HostedCommand command, HostedService service, HostedPlan plan)
    {
        RunCalendar calendar = plan.Calendar;
        bool isWorkload = service.Name == plan.System.Workload;
        string? zone = (isWorkload ? calendar.TimeZoneOfTests : null) ?? calendar.TimeZoneOfMachines();
        List<string> defaults = command.Root is null ? [$"HOME={HomeOf(service)}"] : [];
        defaults.Add($"HOSTNAME={command.Machine}");
        if (ProgramKind.IsNative(command.Program))
        {
            // It receives no culture, because servers refuse to start with a locale that is not installed.
            return command with { Defaults = [SearchPath, .. defaults, $"TZ={zone ?? "UTC"}", .. plan.Variables] };
        }

        bool showsRealPaths = plan.AllowedCalls.Count > 0 || (isWorkload && plan.ShowsRealPaths);
        command = command with { Mounts = new FolderMounts([.. command.Mounts.All]) { ShowsRealPaths = showsRealPaths } };
        bool inherits = !plan.System.Rules.HasContainers;
        defaults.AddRange(inherits ? [$"USER={ProgramUser.Name}", $"LOGNAME={ProgramUser.Name}"] : [SearchPath]);
        Add("PWD", inherits || command.WorkingFolder is not null ? WorkingFolderOf(command) : null);
        Add("TMPDIR", command.ImageFolder is null ? ProgramUser.TemporaryFolder : null);
        Add("TZ", zone);
        Add("LANG", calendar.Culture is null or RunCalendar.Invariant ? null : $"{calendar.Culture.Replace('-', '_')}.UTF-8");
        return command with { Defaults = [.. defaults, .. plan.Variables], Culture = isWorkload ? calendar.CultureOfTests : null };

        void Add(string name, string? value)
        {
            if (value is not null)
            {
                defaults.Add($"{name}={value}");
            }
        }
    }

    /// <summary>The folder in which a program starts, as it sees it.</summary>
    public static string WorkingFolderOf(HostedCommand command)
    {
        if (command.ImageFolder is null)
        {
            return command.Mounts.Show(command.WorkingFolder ?? Environment.CurrentDirectory);
        }

        return command.Mounts.ShowsRealPaths && command.WorkingFolder == command.ImageFolder
            ? Path.GetDirectoryName(command.Program)! : command.WorkingFolder!;
    }

    /// <summary>Sets the real files that a .NET program sees.</summary>
    public static void ExposeFiles(MachineProgram process, HostedCommand command)
    {
        string cache = Path.GetDirectoryName(ProgramFrameworks.Runtime)!;
        PrivateFolders folders = command.ImageFolder is null ? new(ProgramUser.Home[1..], ProgramUser.TemporaryFolder[1..])
            : new(ProgramUser.Home[1..], HomeOfRoot[1..], "tmp", "var/tmp", "app");

        // The manifest of a web project names the static files of its packages.
        folders.Reveal($"{HomeOfRoot}/.nuget", $"{ProgramUser.Home}/.nuget", cache, AppContext.BaseDirectory, command.Program);
        folders.Reveal([.. command.Arguments, .. command.Defaults, .. command.Variables]);
        string own = command.Mounts.PlaceOf(Path.GetDirectoryName(command.Program)!);
        process.Files.Lower = new LowerFiles(process.Machine, process.Shared)
        {
            Mounts = command.Mounts,
            Private = folders,
            Needed = [command.Mounts.PlaceOf(cache), own, DiskPath.Join(own, ProgramContent.WebRoot)],
        };
    }
}
