using System.Globalization;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Reads the real mappings of a process, which changes most of them without a stop.</summary>
internal static class MemoryMaps
{
    public static IEnumerable<Mapping> Of(NativeProcess process) =>
        process is { IsAlive: true, Leader: { } real } ? File.ReadAllLines($"/proc/{real.Id}/maps").Select(Parse) : [];

    /// <summary>The simulated /proc/self/maps. The C library needs it to find the stack of the first thread.</summary>
    public static string DescribeStack(NativeProcess process) => string.Concat(Of(process)
        .Where(static one => one.Name == "[stack]").Select(static one => $"{one.Start:x}-{one.End:x} rw-p 00000000 00:00 0 [stack]\n"));

    private static Mapping Parse(string line)
    {
        const int Inode = 5, Name = 6;
        string[] fields =
            [.. line.Split(' ', 2)[0].Split('-'), .. line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..], string.Empty];
        bool isSharedMemory = fields[2].EndsWith('s') && fields[Name].StartsWith("/memfd:", StringComparison.Ordinal);
        long memory = isSharedMemory ? long.Parse(fields[Inode], CultureInfo.InvariantCulture) : 0;
        return new Mapping(Convert.ToInt64(fields[0], 16), Convert.ToInt64(fields[1], 16), memory, fields[Name]);
    }

    /// <param name="Start">The first address.</param>
    /// <param name="End">The address after the last one.</param>
    /// <param name="Memory">For a shared view of the simulator's memory, its real inode number; otherwise 0.</param>
    /// <param name="Name">The real name.</param>
    internal sealed record Mapping(long Start, long End, long Memory, string Name);
}
