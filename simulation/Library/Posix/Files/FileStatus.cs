namespace SimGraph.Posix.Files;

/// <summary>The result of <c>stat</c>, in the layout of the native library of .NET.</summary>
internal struct FileStatus
{
    public int Flags;
    public int Mode;
    public uint Uid;
    public uint Gid;
    public long Size;
    public long ATime;
    public long ATimeNsec;
    public long MTime;
    public long MTimeNsec;
    public long CTime;
    public long CTimeNsec;
    public long BirthTime;
    public long BirthTimeNsec;
    public long Dev;
    public long RDev;
    public long Ino;
    public uint UserFlags;
    public int HardLinkCount;

    /// <param name="known">The node.</param>
    /// <param name="device">The number of its disk.</param>
    /// <param name="start">The start of the run.</param>
    public static FileStatus Of(NodeStatus known, int device, DateTimeOffset start)
    {
        var status = new FileStatus { Mode = known.Mode, Size = known.Length, Dev = device, Ino = known.Number, HardLinkCount = 1 };
        status.Uid = status.Gid = ProgramUser.Id;
        (status.ATime, status.ATimeNsec) = Split(known.AccessedAt ?? start);
        (status.MTime, status.MTimeNsec) = Split(known.WrittenAt ?? start);
        (status.CTime, status.CTimeNsec) = Split(known.ChangedAt ?? start);
        return status;
    }

    private static (long, long) Split(DateTimeOffset time) =>
        (time.ToUnixTimeSeconds(), time.UtcTicks % TimeSpan.TicksPerSecond * TimeSpan.NanosecondsPerTick);
}
