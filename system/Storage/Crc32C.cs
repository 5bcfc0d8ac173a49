// CRC-32C (Castagnoli), using the processor's instruction where available. The instruction has a latency of three cycles and a throughput
// of one per cycle, so a long input is processed as three interleaved lanes whose checksums are combined afterwards. Shifting a checksum
// over n zero bytes is linear in its bits, so one lookup table for each of its four bytes suffices. (The method is from Gopal et al., "Fast
// CRC Computation for iSCSI Polynomial Using CRC32 Instruction", Intel 2011, section 3.)

using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.InteropServices;

namespace SimGraph.Storage;

internal static class Crc32C
{
    private const int LongLaneBytes = 2048;
    private const int ShortLaneBytes = 256;
    private static readonly uint[] OverLongLane = ShiftTable(LongLaneBytes);
    private static readonly uint[] OverShortLane = ShiftTable(ShortLaneBytes);

    /// <summary>
    /// Returns the checksum of <paramref name="bytes"/>. <paramref name="seed"/> is the checksum of the preceding bytes, or 0 if there are
    /// none.
    /// </summary>
    public static uint Compute(ReadOnlySpan<byte> bytes, uint seed = 0)
    {
        uint crc = ~seed;
        while (bytes.Length >= 3 * LongLaneBytes)
        {
            crc = ThreeLanes(crc, bytes, LongLaneBytes, OverLongLane);
            bytes = bytes[(3 * LongLaneBytes)..];
        }

        while (bytes.Length >= 3 * ShortLaneBytes)
        {
            crc = ThreeLanes(crc, bytes, ShortLaneBytes, OverShortLane);
            bytes = bytes[(3 * ShortLaneBytes)..];
        }

        while (bytes.Length >= sizeof(ulong))
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
            bytes = bytes[sizeof(ulong)..];
        }

        foreach (byte value in bytes)
        {
            crc = BitOperations.Crc32C(crc, value);
        }

        return ~crc;
    }

    private static uint ThreeLanes(uint crc, ReadOnlySpan<byte> bytes, int laneBytes, uint[] overLane)
    {
        ReadOnlySpan<ulong> words = MemoryMarshal.Cast<byte, ulong>(bytes);
        int count = laneBytes / sizeof(ulong);
        ReadOnlySpan<ulong> first = words[..count];
        ReadOnlySpan<ulong> second = words.Slice(count, count);
        ReadOnlySpan<ulong> third = words.Slice(2 * count, count);
        uint crcOfSecond = 0;
        uint crcOfThird = 0;
        for (int i = 0; i < first.Length; i++)
        {
            crc = BitOperations.Crc32C(crc, LittleEndian(first[i]));
            crcOfSecond = BitOperations.Crc32C(crcOfSecond, LittleEndian(second[i]));
            crcOfThird = BitOperations.Crc32C(crcOfThird, LittleEndian(third[i]));
        }

        return Shift(Shift(crc, overLane) ^ crcOfSecond, overLane) ^ crcOfThird;
    }

    private static ulong LittleEndian(ulong word) => BitConverter.IsLittleEndian ? word : BinaryPrimitives.ReverseEndianness(word);

    private static uint Shift(uint crc, uint[] table) =>
        table[(byte)crc] ^ table[256 + (byte)(crc >> 8)] ^ table[512 + (byte)(crc >> 16)] ^ table[768 + (crc >> 24)];

    // Entry (k, b): the contribution of value b in byte k of a checksum after shifting it over the zero bytes.
    private static uint[] ShiftTable(int zeroBytes)
    {
        uint[] table = new uint[4 * 256];
        for (int bit = 0; bit < 32; bit++)
        {
            uint moved = 1u << bit;
            for (int i = 0; i < zeroBytes / sizeof(ulong); i++)
            {
                moved = BitOperations.Crc32C(moved, 0UL);
            }

            for (int value = 0; value < 256; value++)
            {
                table[(bit / 8 * 256) + value] ^= (value >> (bit % 8) & 1) == 0 ? 0 : moved;
            }
        }

        return table;
    }
}
