using System.Runtime.InteropServices;
using System.Text;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>C strings that stay valid as long as this object.</summary>
internal sealed class PinnedTexts
{
    private readonly Dictionary<string, byte[]> _pinned = new(StringComparer.Ordinal);

    public nint AddressOf(string text)
    {
        if (!_pinned.TryGetValue(text, out byte[]? bytes))
        {
            _pinned[text] = bytes = GC.AllocateArray<byte>(Encoding.UTF8.GetByteCount(text) + 1, pinned: true);
            Encoding.UTF8.GetBytes(text, bytes);
        }

        return Marshal.UnsafeAddrOfPinnedArrayElement(bytes, 0);
    }
}
