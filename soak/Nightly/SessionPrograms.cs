using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly;

/// <summary>Everything that a session runs. It is built first, because the build decides which session begins or continues.</summary>
/// <param name="Scenarios">The scenarios, or the one of a Compose system.</param>
/// <param name="Tests">The assemblies of <c>--tests</c>; null without that option.</param>
/// <param name="Suites">The programs of the chosen suites.</param>
/// <param name="Build">Identifies all of them.</param>
internal sealed record SessionPrograms(
    IReadOnlyList<IScenario> Scenarios, BuiltSuites? Tests, IReadOnlyList<SuiteProgram> Suites, TestedBuild Build)
{
    /// <summary>The scenarios that the session could have chosen. Its state may have failures of any of them.</summary>
    public IReadOnlyList<IScenario> Available { get; init; } = [];

    /// <exception cref="UsageException">A project does not build.</exception>
    public static async Task<SessionPrograms> BuildAsync(IReadOnlyList<IScenario> scenarios, SoakOptions options, Terminal terminal)
    {
        List<SuiteProgram> suites = [];
        foreach (TestSuite suite in options.Suites.Select(static choice => choice.Suite).Distinct())
        {
            suites.Add(await (options.Assembly is { } own ? SuiteProgram.OpenUserAssemblyAsync(own, options, terminal)
                : SuiteProgram.BuildAsync(suite, options, terminal)));
        }

        List<string> programs = options.Assembly is { } assembly ? [assembly] : [.. suites.Select(static suite => suite.Assembly)];
        HostedScenario? system = options.Compose?.ToScenario(warm: null);
        BuiltSuites? tests = null;
        if (options.Tests is not [])
        {
            tests = BuiltSuites.Of(options.Tests, terminal, new SuiteSetup { Compose = [.. options.ComposeFiles] });
            programs.AddRange(tests.Assemblies.Order(StringComparer.Ordinal));
            if (options.ComposeFiles is not [])
            {
                // Opening any assembly builds the services.
                using TestAssembly opened = tests.Open(tests.Assemblies.Min(StringComparer.Ordinal)!, terminal.Interrupted);
                system = (HostedScenario)opened.Scenario;
            }
        }

        return new SessionPrograms(scenarios, tests, suites, system is null ? new TestedBuild(programs) : BuildOf(system, programs));
    }

    /// <summary>Identifies a system by its plan, and by the program of each service, upgrade and script.</summary>
    /// <param name="system">Its programs are built.</param>
    /// <param name="others">The programs of the session that are not part of it.</param>
    public static TestedBuild BuildOf(HostedScenario system, IEnumerable<string> others)
    {
        // This skips the programs in images, whose digests are in the plan.
        List<string> programs = [.. others];
        PlanPaths.Replace(system.Programs.Resolve(system.Plans[0], CancellationToken.None), Collect, static path => path);
        return new TestedBuild(programs, Describe(system));

        string Collect(string path)
        {
            programs.Add(path);
            return path;
        }
    }

    // A variable or an argument of a service can switch on a defect. Paths and secrets differ between the machines of a fleet.
    private static string Describe(HostedScenario system)
    {
        HostedPlan concealed = system.Secrets.Conceal(system.Plans[0]);
        HostedPlan plan = PlanPaths.Replace(concealed, static path => Path.GetFileName(path), static _ => ".");
        string text = PlanText.Write(plan with { Folder = null, System = plan.System with { Notes = [] } });
        return PlanSecrets.Reference.Replace(text, string.Empty).Replace(Environment.CurrentDirectory, ".", StringComparison.Ordinal);
    }
}
