using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace SimGraph.Query;

/// <summary>Compares vectors for bitwise equality.</summary>
internal sealed class VectorContent : IEqualityComparer<float[]>
{
    public bool Equals(float[]? x, float[]? y) => MemoryMarshal.AsBytes<float>(x).SequenceEqual(MemoryMarshal.AsBytes<float>(y));

    public int GetHashCode(float[] obj) => (int)XxHash3.HashToUInt64(MemoryMarshal.AsBytes<float>(obj));
}
