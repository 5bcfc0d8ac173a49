namespace SimGraph.Hosting.Native;

/// <summary>Signal numbers. In a set of signals, signal n is bit n - 1.</summary>
internal static class Signals
{
    public const int Kill = 9;
    public const int SegmentationFault = 11;
    public const int BrokenPipe = 13;
    public const int Alarm = 14;
    public const int Child = 17;
    public const int Continue = 18;
    public const int Stop = 19;
    public const int FirstRealTime = 32;
    public const int Last = 64;

    /// <summary>SIGILL, SIGTRAP, SIGBUS, SIGFPE and SIGSEGV.</summary>
    public const ulong Faults = 0b100_1101_1000;

    /// <summary>SIGSTOP, SIGTSTP, SIGTTIN and SIGTTOU.</summary>
    public const ulong Stopping = 0b1111UL << (Stop - 1);

    /// <summary>SIGCHLD, SIGCONT, SIGURG and SIGWINCH.</summary>
    public const ulong IgnoredByDefault = 0b1000_0100_0011UL << (Child - 1);

    public const ulong Unblockable = (1UL << (Kill - 1)) | (1UL << (Stop - 1));

    public static ulong Bit(int signal) => 1UL << (signal - 1);

    public static bool Has(ulong set, int signal) => (set & Bit(signal)) != 0;

    public static int First(ulong set) => (int)ulong.TrailingZeroCount(set) + 1;
}
