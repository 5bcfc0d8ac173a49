using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Creates temporary files and folders, whose names depend only on the seed.</summary>
internal static unsafe class TemporaryFileHandlers
{
    public static nint MksTemps(byte* template, int suffixLength, ref bool real) =>
        TryChooseName(template, suffixLength, ref real)
            ? FileHandlers.Open(template, PalOpen.ReadWrite | PalOpen.Created | PalOpen.CreatedNew,
                FileModes.OwnerPermissions & ~FileModes.ExecutePermissions, ref real)
            : 0;

    public static byte* MkdTemp(byte* template, ref bool real) =>
        TryChooseName(template, suffixLength: 0, ref real) && FileNameHandlers.MkDir(template, FileModes.OwnerPermissions, ref real) == 0
            ? template : null;

    /// <summary>Replaces the XXXXXX before the suffix to form an unused path. Returns false for the simulator's own calls.</summary>
    private static bool TryChooseName(byte* template, int suffixLength, ref bool real)
    {
        const int RandomLetters = 6;
        real = Caller.Process is null;
        if (real)
        {
            return false;
        }

        int end = MemoryMarshal.CreateReadOnlySpanFromNullTerminated(template).Length - suffixLength;
        var letters = new Span<byte>(template + end - RandomLetters, RandomLetters);
        do
        {
            Caller.Process!.Randomness.GetItems("abcdefghijklmnopqrstuvwxyz0123456789"u8, letters);
        }
        while (CallerPaths.TryResolve(template, followsLast: false, ref real, out string place) && CallerPaths.Exists(place));

        return true;
    }
}
