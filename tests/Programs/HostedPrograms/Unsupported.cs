using System.Runtime.InteropServices;

namespace SimGraph.HostedPrograms;

/// <summary>Calls that the simulator does not support.</summary>
internal static partial class Unsupported
{
    public static int AskForFreeSpace() => new DriveInfo("/").AvailableFreeSpace > 0 ? 0 : 1;

    public static int CallLibrary() => Absolute(-3) == 3 ? 0 : 1;

    [LibraryImport("libc", EntryPoint = "abs")]
    private static partial int Absolute(int number);
}
