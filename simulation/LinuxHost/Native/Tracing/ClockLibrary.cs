// The vDSO of the real kernel would return the real time, and without any vDSO each reading of a clock would stop the thread. This one
// returns the time at which the thread was resumed, plus 1.1 µs for each reading since. After 64 readings it makes a system call, so
// a loop that only reads the clock still lets time pass and other threads run.

using System.Runtime.InteropServices;
using System.Text;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>The ELF image that replaces the vDSO in traced processes.</summary>
internal static class ClockLibrary
{
    /// <summary>The offset of a <c>syscall</c> instruction.</summary>
    public const int CodeStart = 0x400;

    // The code contains these three numbers.
    public const int ClockCount = 8;
    public const int ReadsMax = 64;

    // The .NET runtime lengthens a calibration loop until two readings differ by more than a microsecond.
    public const int ReadNanoseconds = 1100;

    private const int Dynamic = 0xB0;
    private const int Hash = 0x150;
    private const int Symbols = 0x180;
    private const int SymbolVersions = 0x1E0;
    private const int Versions = 0x200;
    private const int Strings = 0x280;
    private const string Library = "linux-vdso.so.1";
    private const string Version = "LINUX_2.6";
    private const string Names = $"\0{Library}\0{Version}\0__vdso_clock_gettime\0__vdso_gettimeofday\0__vdso_time\0";

    private static readonly (string Name, int Offset)[] Functions =
        [("__vdso_clock_gettime", 0x3D), ("__vdso_gettimeofday", 0x58), ("__vdso_time", 0x96)];

    private static readonly string[] Code =
    [
        "0F05 C3",                                  // 00 ask: syscall; ret

        // 03 now: takes a clock id in edi. Returns seconds in rax, or 0, and nanoseconds in rdx.
        "4C8D05F60B0000 31C0",                      // lea r8, [next page]; xor eax, eax
        "83FF07 772B 4983784040 7324",              // cmp edi, 7; ja done; cmp [r8 + 64], 64; jae done
        "89F9 498B04C8 4885C0 7419",                // mov ecx, edi; mov rax, [r8 + 8 * rcx]; test rax, rax; jz done
        "49FF4040 496948404C040000 4801C8",         // inc [r8 + 64]; imul rcx, [r8 + 64], 1100; add rax, rcx
        "31D2 B900CA9A3B 48F7F1 C3",                // xor edx, edx; mov ecx, 1000000000; div rcx; done: ret

        // 3D clock_gettime
        "E8C1FFFFFF 4885C0 740A",                   // call now; test rax, rax; jz slow
        "488906 48895608 31C0 C3",                  // mov [rsi], rax; mov [rsi + 8], rdx; xor eax, eax; ret
        "B8E4000000 EBA8",                          // slow: mov eax, 228; jmp ask

        // 58 gettimeofday
        "4989F9 4885FF 742C",                       // mov r9, rdi; test rdi, rdi; jz slow
        "31FF E89CFFFFFF 4C89CF 4885C0 741D",       // xor edi, edi; call now; mov rdi, r9; test rax, rax; jz slow
        "488907 4869D2D34D6210 48C1EA26 48895708",  // mov [rdi], rax; rdx = rdx / 1000; mov [rdi + 8], rdx
        "31C0 4885F6 7403 488906 C3",               // xor eax, eax; test rsi, rsi; jz return; mov [rsi], rax; return: ret
        "B860000000 E96AFFFFFF",                    // slow: mov eax, 96; jmp ask

        // 96 time
        "4889FE 31FF E863FFFFFF 4889F7",            // mov rsi, rdi; xor edi, edi; call now; mov rdi, rsi
        "4885C0 7409 4885FF 74DE 488907 C3",        // test rax, rax; jz slow; test rdi, rdi; jz return; mov [rdi], rax; ret
        "B8C9000000 E945FFFFFF",                    // slow: mov eax, 201; jmp ask
    ];

    public static void WriteTo(Span<byte> page)
    {
        const long Load = 1 | (5L << 32), DynamicSegment = 2 | (4L << 32), GlobalFunction = (0x12L << 32) | (1L << 48);
        const int SymbolBytes = 24, VersionBytes = 28, VersionHash = 0x3AE75F6, DynamicBytes = Hash - Dynamic;

        // The file header of a shared object for x64, and two program headers.
        Put<long>(page, 0, 0x0001_0102_464C_457F, 0, 0x0001_003E_0003, 0, 64, 0, 0x0038_0040_0000_0000, 0x0040_0002);
        Put<long>(page, 64, Load, 0, 0, 0, page.Length, page.Length, page.Length);
        Put<long>(page, 120, DynamicSegment, Dynamic, Dynamic, Dynamic, DynamicBytes, DynamicBytes, sizeof(long));

        // DT_HASH, DT_STRTAB, DT_SYMTAB, DT_STRSZ, DT_SYMENT, DT_SONAME, DT_VERSYM, DT_VERDEF and DT_VERDEFNUM.
        Put<long>(
            page, Dynamic, 4, Hash, 5, Strings, 6, Symbols, 10, Names.Length, 11, SymbolBytes, 14, OffsetOf(Library),
            0x6FFF_FFF0, SymbolVersions, 0x6FFF_FFFC, Versions, 0x6FFF_FFFD, 2);

        // One bucket, whose chain has all symbols.
        Put(page, Hash, 1, 4, 1, 0, 2, 3, 0);
        foreach ((int index, (string name, int offset)) in Functions.Index())
        {
            Put<long>(page, Symbols + (SymbolBytes * (index + 1)), GlobalFunction + OffsetOf(name), CodeStart + offset);
        }

        // Version 1 is the library itself, and version 2 that of its symbols.
        Put<short>(page, SymbolVersions, 0, 2, 2, 2);
        Put(page, Versions, 0x1_0001, 0x1_0001, 0, 20, VersionBytes, OffsetOf(Library), 0);
        Put(page, Versions + VersionBytes, 1, 0x1_0002, VersionHash, 20, 0, OffsetOf(Version), 0);
        Encoding.ASCII.GetBytes(Names, page[Strings..]);
        Convert.FromHexString(string.Concat(Code).Replace(" ", string.Empty, StringComparison.Ordinal)).CopyTo(page[CodeStart..]);
    }

    private static int OffsetOf(string name) => Names.IndexOf(name, StringComparison.Ordinal);

    private static void Put<T>(Span<byte> page, int offset, params ReadOnlySpan<T> values)
        where T : unmanaged => MemoryMarshal.AsBytes(values).CopyTo(page[offset..]);
}
