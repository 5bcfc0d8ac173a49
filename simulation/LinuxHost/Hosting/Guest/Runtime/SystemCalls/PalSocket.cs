namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>The address families, socket types, protocols and flags of the framework's platform abstraction layer (PAL).</summary>
internal static class PalSocket
{
    // Address families and socket types of the framework.
    public const int Unix = 1;
    public const int InterNetwork = 2;
    public const int InterNetworkV6 = 23;
    public const int Stream = 1;
    public const int Dgram = 2;
    public const int Tcp = 6;
    public const int Udp = 17;
    public const int Peek = 2;
    public const int DontWait = 0x1000;
}
