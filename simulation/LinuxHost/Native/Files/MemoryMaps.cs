using System.Globalization;

namespace SimGraph.Hosting.Native.Files;

/// <summary>Reads the real mappings of a process, which changes most of them without a stop.</summary>
internal static class MemoryMaps
{
    public static IEnumerable<Mapping> Of(NativeProcess process) =>
        process is { IsAlive: true, Leader: { } real } ? Of(real.Id) : [];

    public static Mapping[] Of(int realId) => Array.ConvertAll(File.ReadAllLines($"/proc/{realId}/maps"), Parse);

    /// <summary>The simulated /proc/self/maps. The C library needs it to find the stack of the first thread.</summary>
    public static string DescribeStack(NativeProcess process) => string.Concat(Of(process)
        .Where(static one => one.Name == "[stack]").Select(static one => $"{one.Start:x}-{one.End:x} rw-p 00000000 00:00 0 [stack]\n"));

    private static Mapping Parse(string line)
    {
        const int Access = 1, Inode = 4, Name = 5;
        string[] fields = line.Split(' ', StringSplitOptions.RemoveEmptyEntries), range = fields[0].Split('-');
        return new Mapping(Convert.ToInt64(range[0], 16), Convert.ToInt64(range[1], 16), fields.ElementAtOrDefault(Name) ?? string.Empty)
        {
            IsExecutable = fields[Access][2] == 'x',
            IsShared = fields[Access].EndsWith('s'),
            Inode = (long)ulong.Parse(fields[Inode], CultureInfo.InvariantCulture),
        };
    }

    /// <param name="Start">The first address.</param>
    /// <param name="End">The address after the last one.</param>
    /// <param name="Name">The real name.</param>
    internal sealed record Mapping(long Start, long End, string Name)
    {
        public bool IsExecutable { get; init; }

        public bool IsShared { get; init; }

        public long Inode { get; init; }

        public bool IsMemoryFile => Name.StartsWith("/memfd:", StringComparison.Ordinal);

        /// <summary>For a shared view of the simulator's memory, its real inode number; otherwise 0.</summary>
        public long Memory => IsShared && IsMemoryFile ? Inode : 0;
    }
}
