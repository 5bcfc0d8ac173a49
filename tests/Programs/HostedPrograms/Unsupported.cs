using System.Runtime.InteropServices;

namespace SimGraph.HostedPrograms;

/// <summary>Calls that the simulator does not support.</summary>
internal static partial class Unsupported
{
    public static int AskForInterfaceIndex() => System.Net.IPAddress.Parse("fe80::1%lo").ScopeId > 0 ? 0 : 1;

    public static int CallLibrary() => GetProcessGroup() >= 0 ? 0 : 1;

    public static int CallIncorrectly(string how) => how switch
    {
        "too-few" => ReadWithoutBuffer(0),
        "narrow-pointer" => OpenNumber(1, 0),
        "floating-point" => CloseFraction(0.5),
        _ => Truncate(1, 0),
    };

    [LibraryImport("libc", EntryPoint = "getpgrp")]
    private static partial int GetProcessGroup();

    [LibraryImport("libc", EntryPoint = "read")]
    private static partial int ReadWithoutBuffer(int descriptor);

    [LibraryImport("libc", EntryPoint = "open")]
    private static partial int OpenNumber(int path, int flags);

    [LibraryImport("libc", EntryPoint = "close")]
    private static partial int CloseFraction(double descriptor);

    [LibraryImport("libc", EntryPoint = "ftruncate")]
    private static partial int Truncate(int descriptor, long length);
}
