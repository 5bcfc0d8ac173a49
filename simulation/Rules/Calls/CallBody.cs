using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;

namespace SimGraph.Rules.Calls;

/// <summary>Collects an <see cref="ObservedCall.Body"/> in bounded memory.</summary>
internal sealed class CallBody
{
    private const int BytesMax = 256 * 1024;
    private const ulong FnvPrime = 0x100000001B3;

    private readonly List<byte> _head = [];

    public long Length { get; private set; }

    /// <summary>FNV-1a of the whole body.</summary>
    public ulong Hash { get; private set; } = 0xCBF29CE484222325;

    public ReadOnlySpan<byte> Head => CollectionsMarshal.AsSpan(_head);

    public void Add(ReadOnlySpan<byte> bytes)
    {
        Length += bytes.Length;
        _head.AddRange(bytes[..Math.Min(bytes.Length, BytesMax - _head.Count)]);
        foreach (byte next in bytes)
        {
            Hash = unchecked((Hash ^ next) * FnvPrime);
        }
    }

    public override string ToString() => Length <= BytesMax && Utf8.IsValid(Head)
        ? Encoding.UTF8.GetString(Head)
        : string.Create(CultureInfo.InvariantCulture, $"(hash {Hash:x16})");
}
