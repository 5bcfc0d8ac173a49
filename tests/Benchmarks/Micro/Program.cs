// Micro benchmarks of small hot paths. Classes that hold benchmarks are public and not sealed, because
// BenchmarkDotNet derives classes from them.

using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Diagnosers;
using BenchmarkDotNet.Jobs;
using BenchmarkDotNet.Reports;
using BenchmarkDotNet.Running;
using SimGraph.Benchmarks;

// Without --inProcess, BenchmarkDotNet rebuilds the projects for a separate process. On two busy cores this exceeds its two-minute timeout,
// and analyzers double the time.
IConfig config = DefaultConfig.Instance
    .AddDiagnoser(MemoryDiagnoser.Default)
    .WithOptions(ConfigOptions.JoinSummary)
    .WithBuildTimeout(TimeSpan.FromMinutes(10))
    .AddJob(new Job().WithArguments([new MsBuildArgument("/p:RunAnalyzers=false")]).AsMutator());
Summary[] summaries = [.. BenchmarkSwitcher.FromAssembly(typeof(Program).Assembly).Run(args, config)];
foreach (string benchmark in summaries.SelectMany(ExitCode.WithoutResult))
{
    Console.Error.WriteLine($"failed {benchmark}");
}

return ExitCode.Of(args, summaries);
