using System.Runtime.InteropServices;

namespace SimGraph.SystemCallCases;

/// <summary>An argument of a system call. Arrays and strings keep their addresses until the short process ends.</summary>
internal readonly record struct Argument(long Value)
{
    public static implicit operator Argument(long value) => new(value);

    public static implicit operator Argument(string text) => new(Marshal.StringToCoTaskMemUTF8(text));

    public static implicit operator Argument(Array array) => new(GCHandle.Alloc(array, GCHandleType.Pinned).AddrOfPinnedObject());
}
