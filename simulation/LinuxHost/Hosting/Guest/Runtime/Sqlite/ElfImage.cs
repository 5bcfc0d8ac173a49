using System.Runtime.InteropServices;
using System.Text;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>Reads the file of a 64-bit shared library that the dynamic linker has accepted. Addresses are relative to its base.</summary>
internal sealed class ElfImage(byte[] bytes)
{
    private const int SegmentHeaderBytes = 56, SectionHeaderBytes = 64, RelocationBytes = 24, SymbolBytes = 24;

    /// <summary>The segments that hold the global variables and the addresses of imports.</summary>
    public IEnumerable<(long Address, int Length)> WritableSegments()
    {
        const int Loaded = 1, Writable = 2;
        for (int i = 0; i < Read<ushort>(0x38); i++)
        {
            long header = Read<long>(0x20) + (i * SegmentHeaderBytes);
            if (Read<int>(header) == Loaded && (Read<int>(header + 4) & Writable) != 0)
            {
                yield return (Read<long>(header + 16), (int)Read<long>(header + 40));
            }
        }
    }

    /// <summary>Each place in which the dynamic linker stores the address of a symbol, and whether another library has it.</summary>
    public IEnumerable<(string Name, long Address, bool IsImport)> References()
    {
        const int Relocations = 4;
        foreach (Section table in SectionsOf(Relocations))
        {
            Section symbols = SectionAt(table.Link);
            for (long entry = table.Offset; entry < table.Offset + table.Length; entry += RelocationBytes)
            {
                int number = Read<int>(entry + 12);
                long symbol = symbols.Offset + (number * SymbolBytes);
                if (number != 0)
                {
                    yield return (NameOf(symbol, symbols), Read<long>(entry), !IsDefined(symbol));
                }
            }
        }
    }

    /// <summary>Each place from which <c>dlsym</c> reads the relative address of a symbol.</summary>
    public IEnumerable<(string Name, long Address)> Exports()
    {
        const int DynamicSymbols = 11;
        return from symbols in SectionsOf(DynamicSymbols)
               from number in Enumerable.Range(0, (int)(symbols.Length / SymbolBytes))
               let entry = number * SymbolBytes
               where IsDefined(symbols.Offset + entry)
               select (NameOf(symbols.Offset + entry, symbols), symbols.Address + entry + 8);
    }

    private bool IsDefined(long symbol) => Read<ushort>(symbol + 6) != 0;

    private string NameOf(long symbol, Section symbols) => TextAt((int)SectionAt(symbols.Link).Offset + Read<int>(symbol));

    private IEnumerable<Section> SectionsOf(int type) =>
        Enumerable.Range(0, Read<ushort>(0x3C)).Select(SectionAt).Where(section => section.Type == type);

    private Section SectionAt(int index)
    {
        long header = Read<long>(0x28) + (index * SectionHeaderBytes);
        return new Section(
            Read<int>(header + 4), Read<long>(header + 16), Read<long>(header + 24), Read<long>(header + 32), Read<int>(header + 40));
    }

    private string TextAt(int offset) => Encoding.UTF8.GetString(bytes, offset, bytes.AsSpan(offset).IndexOf((byte)0));

    private T Read<T>(long offset)
        where T : struct => MemoryMarshal.Read<T>(bytes.AsSpan((int)offset));

    private sealed record Section(int Type, long Address, long Offset, long Length, int Link);
}
