using BenchmarkDotNet.Reports;

namespace SimGraph.Benchmarks;

/// <summary>BenchmarkDotNet reports a benchmark that throws, and ends in order. A build must hear of it.</summary>
internal static class ExitCode
{
    private const int Done = 0;
    private const int Failed = 1;
    private static readonly string[] Questions = ["--help", "--info", "--list", "--version"];

    /// <summary>0 if every benchmark that was asked for has a result; where none ran, 0 only if the arguments ask for none.</summary>
    public static int Of(IReadOnlyList<string> arguments, IReadOnlyList<Summary> summaries)
    {
        if (summaries.Count == 0)
        {
            return arguments.Any(argument => Questions.Contains(argument, StringComparer.OrdinalIgnoreCase)) ? Done : Failed;
        }

        return summaries.All(static summary => !summary.HasCriticalValidationErrors && !WithoutResult(summary).Any()) ? Done : Failed;
    }

    /// <summary>Names of the benchmarks that were asked for and have no result.</summary>
    public static IEnumerable<string> WithoutResult(Summary summary) => summary.BenchmarksCases
        .Where(benchmark => summary[benchmark] is not { Success: true, ResultStatistics: not null })
        .Select(static benchmark => $"{benchmark.Descriptor.DisplayInfo} {benchmark.Parameters.DisplayInfo}");
}
