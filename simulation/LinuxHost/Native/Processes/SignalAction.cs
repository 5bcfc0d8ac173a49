using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The <c>struct sigaction</c> of the kernel.</summary>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct SignalAction(long Handler, long Flags, long Restorer, ulong Mask)
{
    public bool IsDefault => Handler == 0;

    public bool IsIgnore => Handler == 1;

    public bool IgnoresStoppedChildren => (Flags & 1) != 0;

    public bool LeavesNoZombies => IsIgnore || (Flags & 2) != 0;

    public bool Restarts => (Flags & 0x1000_0000) != 0;

    public bool IsUsedOnce => (Flags & 0x8000_0000) != 0;
}
