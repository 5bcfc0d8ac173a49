namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>The flags with which the framework's platform abstraction layer (PAL) opens a file. They differ from those of Linux.</summary>
internal static class PalOpen
{
    public const int WriteOnly = 1;
    public const int ReadWrite = 2;
    public const int Created = 0x20;
    public const int CreatedNew = 0x40;
    public const int Truncated = 0x80;
    public const int Synchronous = 0x100;
    public const int NoFollow = 0x200;
    public const int AccessMode = 3;
}
