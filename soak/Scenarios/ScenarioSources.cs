using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Scenarios;

/// <summary>Locates the findings of scenarios in the code of their assemblies or hosted programs.</summary>
internal sealed class ScenarioSources(params IEnumerable<IScenario> scenarios)
{
    private readonly SourceFiles _files = new([.. scenarios.SelectMany(ProgramsOf).Distinct()]);

    public Finding Locate(Finding finding) =>
        finding with { Locations = finding.Story.Prepend(finding.Violation.Message).SelectMany(_files.In) };

    private static IEnumerable<string> ProgramsOf(IScenario scenario) =>
        scenario is HostedScenario hosted ? hosted.Programs.Built.Values : [TestScenario.AssemblyOf(scenario).Location];
}
