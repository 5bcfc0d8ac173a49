using System.Runtime.InteropServices;

namespace SimGraph.Posix.Libraries;

/// <summary>The marshalled arguments of a native call.</summary>
internal readonly unsafe struct NativeArguments(long* values)
{
    public long this[int index] => values[index];

    public int Int(int index) => (int)values[index];

    /// <summary>A <c>size_t</c>, limited to the most bytes that Linux transfers in one call.</summary>
    public int Count(int index) => (int)Math.Min((ulong)values[index], 0x7FFFF000);

    public byte* Bytes(int index) => (byte*)values[index];

    public string Text(int index) => Marshal.PtrToStringUTF8((nint)values[index])!;

    /// <summary>The arguments without the first ones.</summary>
    public NativeArguments From(int index) => new(values + index);
}
