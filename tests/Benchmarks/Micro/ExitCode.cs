using BenchmarkDotNet.Reports;

namespace SimGraph.Benchmarks;

/// <summary>BenchmarkDotNet exits normally even if a benchmark throws, but the build must fail in that case.</summary>
internal static class ExitCode
{
    private const int Done = 0;
    private const int Failed = 1;
    private static readonly string[] InfoOptions = ["--help", "--info", "--list", "--version"];

    /// <summary>Returns 0 if every selected benchmark has a result. If none ran, returns 0 only for options such as --help.</summary>
    public static int Of(IReadOnlyList<string> arguments, IReadOnlyList<Summary> summaries)
    {
        if (summaries.Count == 0)
        {
            return arguments.Any(argument => InfoOptions.Contains(argument, StringComparer.OrdinalIgnoreCase)) ? Done : Failed;
        }

        return summaries.All(static summary => !summary.HasCriticalValidationErrors && !WithoutResult(summary).Any()) ? Done : Failed;
    }

    public static IEnumerable<string> WithoutResult(Summary summary) => summary.BenchmarksCases
        .Where(benchmark => summary[benchmark] is not { Success: true, ResultStatistics: not null })
        .Select(static benchmark => $"{benchmark.Descriptor.DisplayInfo} {benchmark.Parameters.DisplayInfo}");
}
