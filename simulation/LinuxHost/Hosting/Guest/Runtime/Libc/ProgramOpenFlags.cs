using System.Runtime.InteropServices;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>Converts the flags of <c>open</c>. A program uses the values of its processor, and the simulator those of x64.</summary>
internal static class ProgramOpenFlags
{
    private const int LargeFile = 0x8000;

    private static readonly (int X64, int Arm64)[] Differences =
        [(OpenFlags.Folder, 0x4000), (OpenFlags.NoFollow, 0x8000), (OpenFlags.Direct, 0x1_0000), (LargeFile, 0x2_0000)];

    public static int ToSimulator(int flags) => Convert(flags, isOfProgram: true);

    public static int ToProgram(int flags) => Convert(flags, isOfProgram: false);

    private static int Convert(int flags, bool isOfProgram)
    {
        if (RuntimeInformation.ProcessArchitecture != Architecture.Arm64)
        {
            return flags;
        }

        int common = flags;
        int converted = 0;
        foreach ((int x64, int arm64) in Differences)
        {
            (int source, int target) = isOfProgram ? (arm64, x64) : (x64, arm64);
            if ((flags & source) != 0)
            {
                common &= ~source;
                converted |= target;
            }
        }

        return common | converted;
    }
}
