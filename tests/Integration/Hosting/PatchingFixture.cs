using System.Collections.Concurrent;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Tests.Hosting;
using Xunit;

[assembly: AssemblyFixture(typeof(PatchingFixture))]

namespace SimGraph.Tests.Hosting;

/// <summary>
/// The private runtime and the warm processes that all tests share. The runtime is created on first use, and later test runs reuse it.
/// </summary>
public sealed class PatchingFixture : IDisposable
{
    private readonly Lazy<PrivateRuntime> _runtime = new(Create);
    private readonly ConcurrentDictionary<string, WarmPool> _pools = new(StringComparer.Ordinal);

    internal static string Cache { get; } = RepositoryFiles.Find("tests", "Integration", "obj", "runtimes");

    internal UserProjects Projects { get; } = new();

    internal PrivateRuntime Runtime => _runtime.Value;

    internal string Framework => Path.Join(Path.GetDirectoryName(Runtime.Dotnet), "shared", "Microsoft.NETCore.App", Runtime.Version);

    public void Dispose()
    {
        foreach (WarmPool pool in _pools.Values)
        {
            pool.Dispose();
        }
    }

    /// <summary>
    /// Returns a scenario whose runs share processes with other tests. A test of determinism, of stacks or of the start of a process
    /// needs new processes instead.
    /// </summary>
    internal HostedScenario WarmScenarioOf(HostedPlan plan, Action<string>? print = null)
    {
        // The programs and the number of machines determine the settings of a process.
        IEnumerable<string> programs = plan.System.Services.Select(static one => one.Program.Path).Distinct().Order(StringComparer.Ordinal);
        string settings = $"{plan.System.Services.Sum(static one => one.Replicas)} {string.Join(' ', programs)}";
        return new HostedScenario(plan) { Runtime = Runtime, Print = print, Warm = _pools.GetOrAdd(settings, _ => WarmPool.Unchecked()) };
    }

    private static PrivateRuntime Create()
    {
        PrivateRuntime runtime = PrivateRuntime.Ensure(static _ => { }, CancellationToken.None, Cache);

        // Otherwise each of the tests that wait for the runtime would precompile the simulator at the same time.
        _ = PrecompiledSimulator.Ensure(runtime, typeof(TestPlan).Assembly, CancellationToken.None);
        return runtime;
    }
}
