using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Driver.Suites.Selection;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.TestSuites;

/// <summary>The test assemblies of a command, built and ready to run.</summary>
internal sealed class BuiltSuites(IReadOnlyList<BuiltTests> built, PrivateRuntime runtime, SuiteSetup setup)
{
    public IEnumerable<string> Assemblies => built.Select(static suite => suite.Assembly);

    private IReadOnlyList<SkippedProject> Skipped { get; init; } = [];

    /// <summary>Builds the projects, and creates the private runtime if it does not exist yet.</summary>
    /// <exception cref="UsageException">A path has no tests, a project does not build, or tests cannot run here.</exception>
    public static BuiltSuites Of(IEnumerable<string> paths, Terminal terminal, SuiteSetup? setup = null) => Checked(
        () =>
        {
            // Malformed settings are reported before the build.
            setup ??= new SuiteSetup();
            _ = setup.SettingsOf(tests: null);
            var projects = new TestProjects(setup.Build, terminal.Error.WriteLine);
            IReadOnlyList<BuiltTests> built = projects.Build(paths, terminal.Interrupted);
            string[] own = [.. built.SelectMany(static one => OwnAssemblies.Of(one.Assembly)).Distinct().Order(StringComparer.Ordinal)];
            terminal.Error.WriteLine(
                $"Your code: {(own is [] ? "none" : TestText.Line(string.Join(", ", own)))}. Other assemblies count as packages.");
            return new BuiltSuites(built, PrivateRuntime.Ensure(terminal.Error.WriteLine, terminal.Interrupted), setup)
            {
                Skipped = projects.Skipped,
            };
        },
        terminal.Interrupted);

    /// <summary>Reports bad input as a usage error.</summary>
    public static T Checked<T>(Func<T> work, CancellationToken cancellation)
    {
        try
        {
            return work();
        }
        catch (Exception exception) when (exception is PrivateRuntimeException or FormatException)
        {
            // Ctrl-C in a terminal also reaches the build, which then fails.
            cancellation.ThrowIfCancellationRequested();
            throw new UsageException(string.Join('\n', exception.Message.Split('\n').Select(TestText.Line)));
        }
    }

    /// <summary>One instance for each assembly.</summary>
    public IEnumerable<BuiltSuites> Split() =>
        built.Select(suite => new BuiltSuites([suite], runtime, setup) { Skipped = Skipped });

    /// <summary>The command that repeats a run.</summary>
    public string CommandOf(string assembly, TestRun run) => setup.CommandOf(built.First(suite => suite.Assembly == assembly), run);

    public TestAssembly Open(string path, CancellationToken cancellation) => Checked(
        () =>
        {
            RunSettings settings = setup.SettingsOf(built.First(suite => suite.Assembly == path));
            return new TestAssembly(path, runtime, cancellation, settings, setup.Compose) { Filters = setup.Filters }.In(setup.Region);
        },
        cancellation);

    /// <summary>Lists the selected tests. One of several assemblies that cannot be listed is only reported.</summary>
    public IEnumerable<TestMethod> List(Terminal terminal) => Assemblies.SelectMany(path =>
    {
        try
        {
            using TestAssembly assembly = Open(path, terminal.Interrupted);
            return Checked(() => SuiteCampaign.List(assembly, terminal.Interrupted), terminal.Interrupted);
        }
        catch (UsageException exception) when (built.Count > 1)
        {
            terminal.Error.WriteLine($"Skipped: {exception.Message}");
            return [];
        }
    });

    /// <summary>
    /// Explores one assembly after the other, each for an equal part of the time that is left. After a cancellation, the report has
    /// what was found until then.
    /// </summary>
    /// <exception cref="UsageException">No assembly has tests that can be listed.</exception>
    public SuiteReport Explore(SuiteOptions options, Action<string, SuiteProgress>? progress, CancellationToken cancellation)
    {
        var all = new SuiteReport([], [], TimeSpan.Zero) { Skipped = Skipped };
        foreach ((int index, string path) in Assemblies.Index())
        {
            TimeSpan? left = (options.Time - all.Elapsed) / (built.Count - index), least = options.Time / built.Count;
            string name = Path.GetFileNameWithoutExtension(path);
            try
            {
                cancellation.ThrowIfCancellationRequested();
                using TestAssembly assembly = Open(path, cancellation);
                SuiteOptions part = options with { Time = left > least ? left : least, CpuTime = options.CpuTime / built.Count };
                var campaign = new SuiteCampaign(assembly, part, TimeProvider.System, now => progress?.Invoke(name, now));
                SuiteReport one = Checked(() => campaign.Run(cancellation), cancellation);
                TestFinding[] findings = [.. one.Findings.Select(found => found with { Command = CommandOf(path, found.Run) })];
                all = new SuiteReport([.. all.Tests, .. one.Tests], [.. all.Findings, .. findings], all.Elapsed + one.Elapsed)
                {
                    CombinedRuns = all.CombinedRuns + one.CombinedRuns,
                    Counters = Premises.Sum(all.Counters.Concat(one.Counters)),
                    Skipped = all.Skipped,
                };
            }
            catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
            {
                break;
            }
            catch (UsageException exception) when (all.Tests.Count > 0 || index < built.Count - 1)
            {
                // One assembly that cannot run must not cost the findings of the others.
                string reason = exception.Message.Replace("\n ", string.Empty, StringComparison.Ordinal);
                all = all with { Skipped = [.. all.Skipped, new SkippedProject(name, reason)] };
            }
        }

        return all with { Findings = [.. all.Findings.OrderBy(static finding => finding.Rank)] };
    }
}
