namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>A <c>timespec</c>, or a <c>timeval</c>, whose fraction has the unit <see cref="Microsecond"/>.</summary>
internal readonly record struct TimeValue(long Seconds, long Fraction)
{
    public const long Microsecond = 1000;
    public const long Millisecond = 1_000_000;

    private const long Second = 1_000_000_000;

    // About 126 years, so that sums of times do not overflow.
    private const long SecondsMax = 4_000_000_000;

    public static TimeValue Of(long nanoseconds, long unit = 1) => new(nanoseconds / Second, nanoseconds % Second / unit);

    /// <summary>The deadline of a timeout in milliseconds, which is infinite if it is negative.</summary>
    public static long DeadlineOf(NativeProgram program, int milliseconds) =>
        milliseconds < 0 ? NativeProgram.Never : program.Now + (milliseconds * Millisecond);

    /// <summary>Returns -1 if the value is invalid.</summary>
    public long ToNanoseconds(long unit = 1) =>
        Seconds < 0 || Fraction < 0 || Fraction >= Second / unit ? -1 : (Math.Min(Seconds, SecondsMax) * Second) + (Fraction * unit);
}
