using System.Net.Sockets;

namespace SimGraph.Tests;

/// <summary>
/// Reads and compares what the cases in tests/Programs/HostedPrograms/Oracle and tests/Programs/SystemCallCases print. To run only some,
/// set <c>SIMGRAPH_ORACLE</c> to prefixes of their names, such as <c>"Tcp FileCases.Append"</c>.
/// </summary>
internal static class OracleOutput
{
    private const string Heading = "== ";
    private const string Thrown = "!! ";

    public static string[] Prefixes { get; } =
        Environment.GetEnvironmentVariable("SIMGRAPH_ORACLE")?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>The lines of each case, starting with its heading.</summary>
    public static ILookup<string, string> ByCase(IEnumerable<string> lines)
    {
        string name = string.Empty;
        return lines.ToLookup(line => name = line.StartsWith(Heading, StringComparison.Ordinal) ? line[Heading.Length..] : name);
    }

    // A simulated machine always has sockets for IPv6.
    public static bool IsComparable(string name) => Socket.OSSupportsIPv6 || !name.EndsWith(".DualMode", StringComparison.Ordinal);

    /// <summary>Returns a description of the differences of one case; nothing if it has none.</summary>
    public static IEnumerable<string> Compare(string name, string[] real, string[] simulated)
    {
        if (real.Length == 1 || real.Any(static line => line.StartsWith(Thrown, StringComparison.Ordinal)))
        {
            return [$"{name} throws or prints nothing on the real system:", .. real.Skip(1)];
        }

        return real.SequenceEqual(simulated) ? []
            : [$"{name} differs:", .. Enumerable.Range(0, Math.Max(real.Length, simulated.Length))
                .Select(i => (Real: real.ElementAtOrDefault(i), Simulated: simulated.ElementAtOrDefault(i)))
                .Where(static line => line.Real != line.Simulated)
                .Select(static line => $"    real       {line.Real}\n    simulated  {line.Simulated}")];
    }
}
