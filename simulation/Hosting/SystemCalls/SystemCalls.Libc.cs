namespace SimGraph.Hosting;

/// <summary>Handlers for calls that programs make directly to the C library.</summary>
internal static unsafe partial class SystemCalls
{
    private const int LinuxAccessMode = 3;

    /// <summary>A <c>timespec</c>.</summary>
    public struct TimeSpecification
    {
        public long Seconds;
        public long Nanoseconds;
    }

    public static int LibcClockGettime(int clock, TimeSpecification* time, ref bool real)
    {
        const int WallClock = 0, CoarseWallClock = 5, BootTime = 7;
        if (Caller is not { } process)
        {
            real = true;
            return 0;
        }

        long ticks = clock is WallClock or CoarseWallClock
            ? (process.Platform.Clock.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks
            : process.Platform.Clock.GetTimestamp() + UptimeTicks + (clock == BootTime ? process.Machine.Clock.MissedTicks : 0);
        *time = new TimeSpecification
        {
            Seconds = ticks / TimeSpan.TicksPerSecond,
            Nanoseconds = ticks % TimeSpan.TicksPerSecond * NanosecondsPerTick,
        };
        return 0;
    }

    // Supports only what the framework does not offer: opening a folder in order to flush it.
    public static int LibcOpen(byte* path, int flags, ref bool real)
    {
        if ((flags & LinuxAccessMode) != 0)
        {
            EndAsUnsupported("libc!open for writing");
        }

        return (int)Open(path, 0, 0, ref real);
    }

    public static int LibcFsync(int descriptor, ref bool real) => FlushDescriptor(descriptor, ref real);

    public static int LibcFlock(int descriptor, int operation, ref bool real) => FLock(descriptor, operation, ref real);

    public static int LibcFcntl(int descriptor, int command, ref bool real) => Accepted(descriptor, ref real);
}
