using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Files;

/// <summary>
/// The <c>std::random_device</c> of libstdc++ uses <c>rdseed</c> if <c>cpuid</c> names Intel or AMD, and many processors cannot trap either
/// instruction. With other vendor names in its mapped code, the library asks the kernel for random bytes.
/// </summary>
internal static class RandomDevice
{
    private const int Executable = 4;

    // The opcode of `cmp register, constant`, which is two bytes before the constant.
    private const int Compare = 0x81, ConstantAt = 2;

    public static bool IsIn(string place) => place.Contains("/libstdc++.so", StringComparison.Ordinal);

    public static void OnMapped(Tracee tracee, RealFile file, long address, long length, long protection, long offset)
    {
        if (address < 0 || (protection & Executable) == 0 || !IsIn(file.Place))
        {
            return;
        }

        byte[] code = new byte[Math.Min(length, file.Length)];
        file.Read(offset, code);
        Misspell("Genu"u8);
        Misspell("Auth"u8);

        void Misspell(ReadOnlySpan<byte> vendor)
        {
            for (int at = 0; code.AsSpan(at).IndexOf(vendor) is >= 0 and int distance; at++)
            {
                at += distance;
                if (at >= ConstantAt && code[at - ConstantAt] == Compare)
                {
                    tracee.ChangeCode(address + at, (byte)'?');
                }
            }
        }
    }
}
