using System.Globalization;
using SimGraph.Properties.Coyote;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Tools.Coyote;

namespace SimGraph.Soak.Commands;

/// <summary>Runs a scenario under Coyote's engine, and saves the recording, trace and report of a failure.</summary>
internal sealed class CoyoteRun(IScenario scenario, string profile, CoyoteOptions options, Terminal terminal)
{
    private const string ReportEnding = ".report.txt";

    public int Explore(string artifactFolder)
    {
        terminal.Out.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{scenario.Name}, profile {profile}, Coyote's engine, {CoyoteStrategies.MarkOf(options.Strategy)}, {options.Runs} runs, "
                + $"seeds from {options.Seed}"));
        using var source = new CoyoteSource(options, CoyoteStrategies.MarkOf(options.Strategy));
        var limits = new ExplorerOptions { Profile = profile, FromSeed = options.Seed, Jobs = 1, ArtifactFolder = artifactFolder };
        CampaignReport report = new Explorer(scenario, limits, source).Run(terminal.Interrupted);
        ViolationView.Line(
            terminal, "runs", $"{Quantity.Count(report.Runs)} in {Quantity.Time(report.WallTime)}, {Quantity.Count(report.Steps)} steps");
        SummaryView.WriteVerdict(report, isVerbose: false, terminal.Console);
        new FailureReports(scenario, profile, new ReportOptions(TimeSpan.Zero), terminal).Write(report);
        if (source.Stop() is { } finding && report.Violations is [{ ArtifactPath: { } path }, ..])
        {
            Save(finding, Path.ChangeExtension(path, null));
        }

        return report.ExitCode;
    }

    private void Save(CoyoteFinding finding, string basePath)
    {
        File.WriteAllText(basePath + CoyoteTrace.FileEnding, finding.Trace);
        File.WriteAllText(basePath + ReportEnding, $"{finding.Report}\n\n{finding.Statistics}\n");
        ViolationView.Line(
            terminal, "by Coyote",
            $"{ReproduceCommand.For(basePath + CoyoteTrace.FileEnding, scenario)} --scenario {scenario.Name} --profile {profile}");
        ViolationView.Line(terminal, "report", basePath + ReportEnding);
    }
}
