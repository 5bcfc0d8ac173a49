using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Runs an assembly on the installed runtime, which is traced like any other native program.</summary>
internal static class NativeDotnet
{
    // The place in Microsoft's images. A seed must not depend on where .NET is installed.
    private const string Place = "usr/share/dotnet";

    // The first three match hosted programs. The last avoids several trapped calls for each compiled method.
    private static readonly string[] Settings =
    [
        "DOTNET_ROLL_FORWARD=Major", "DOTNET_EnableDiagnostics=0", "DOTNET_hostBuilder__reloadConfigOnChange=false",
        "DOTNET_EnableWriteXorExecute=0",
    ];

    /// <param name="command">The command of a hosted program. One of a native program stays as it is.</param>
    /// <param name="installation">The real folder that contains <c>dotnet</c>.</param>
    public static HostedCommand CommandOf(HostedCommand command, string installation)
    {
        if (ProgramKind.IsNative(command.Program))
        {
            return command;
        }

        var runtime = new FolderMount(Place, MachineFiles.PathOf(installation)) { RedirectsSource = false, KeepsParent = false };
        var mounts = new FolderMounts([runtime, .. command.Mounts.All]);
        return command with
        {
            Program = Path.Join(installation, "dotnet"),
            Arguments = [mounts.Show(command.Program), .. command.Arguments],
            Defaults = [.. Settings, .. command.Defaults],
            Mounts = mounts,
        };
    }
}
