using System.Buffers.Binary;

namespace SimGraph.DatabaseClients.Ledgers;

internal static class BigEndian
{
    public static byte[] Of(int value) => BitConverter.GetBytes(BinaryPrimitives.ReverseEndianness(value));

    public static int At(byte[] bytes, int offset) => BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(offset));
}
