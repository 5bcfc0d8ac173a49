using System.Globalization;

namespace SimGraph.Simulation.Kernel.Threads;

/// <summary>Reads the settings of the calling process that the runtime applies to its thread pool.</summary>
internal static class PoolSettings
{
    public const string ProcessorsVariable = "DOTNET_PROCESSOR_COUNT";

    /// <summary>Null if not set.</summary>
    public static int? Processors =>
        Parse(Environment.GetEnvironmentVariable(ProcessorsVariable), NumberStyles.None) is > 0 and <= ushort.MaxValue and var count
            ? count : null;

    /// <summary>Zero if not set.</summary>
    public static int MinThreads => Read("DOTNET_ThreadPool_ForceMinWorkerThreads", "System.Threading.ThreadPool.MinThreads");

    /// <summary>Zero if not set.</summary>
    public static int MaxThreads => Read("DOTNET_ThreadPool_ForceMaxWorkerThreads", "System.Threading.ThreadPool.MaxThreads");

    private static int Read(string variable, string property) =>
        Parse(Environment.GetEnvironmentVariable(variable), NumberStyles.HexNumber) is > 0 and var forced ? forced
        : Parse(AppContext.GetData(property) as string, NumberStyles.None);

    private static int Parse(string? text, NumberStyles style) =>
        int.TryParse(text, style, CultureInfo.InvariantCulture, out int number) ? number : 0;
}
