namespace SimGraph.SystemCallCases;

/// <summary>The values of Linux on x64 that several classes of cases use.</summary>
internal static class Constants
{
    public const int ReadOnly = 0, WriteOnly = 1, ReadWrite = 2, Creating = 0x40, Exclusive = 0x80, Truncating = 0x200, Appending = 0x400;
    public const int NonBlocking = 0x800, OnlyFolder = 0x10000, NoFollow = 0x20000, CloseOnExec = 0x80000;
    public const int PlainMode = 0x1A4, FolderMode = 0x1ED, WorkingFolder = -100, NeverOpened = 900;
    public const int FromStart = 0, FromPosition = 1, FromEnd = 2;
    public const int GetDescriptorFlags = 1, SetDescriptorFlags = 2, GetFlags = 3, SetFlags = 4, UnreadBytes = 0x541B;
    public const int Readable = 1, Writable = 4, PeerClosed = 0x2000;
    public const int Unix = 1, Internet = 2, StreamType = 1, DatagramType = 2, SocketLevel = 1;
    public const int Peek = 2, WholeLength = 0x20, DoNotWait = 0x40, WaitForAll = 0x100, NoSignal = 0x4000;
    public const int SigKill = 9, SigUser1 = 10, SigUser2 = 12, SigPipe = 13, SigAlarm = 14, SigTerm = 15, SigChild = 17;
    public const int DefaultAction = 0, IgnoreAction = 1;
    public const int WallClock = 0, Monotonic = 1, Millisecond = 1_000_000;
}
