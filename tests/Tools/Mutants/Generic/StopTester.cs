// A plan runs with all mutations turned on, and only a failing plan is repeated with fewer.

using SimGraph.Properties;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>
/// Runs the FsCheck properties against mutations of stop paths. One build contains all mutations of a sample, and each can be turned on at
/// run time.
/// </summary>
internal sealed class StopTester(IReadOnlyList<PlantedDefect> defects, Workspace workspace) : IDefectTester
{
    public const string Project = "properties/Stops/SimGraph.Stops.Tests.csproj";

    private static readonly TimeSpan Timeout = TimeSpan.FromHours(1);

    // The plans of whole scenarios cost more, so they get only what the stops of components leave.
    private static readonly (string Name, string Method)[] Stages =
        [("the stop properties", "*.A_stop_at_any_moment_*"), ("the plans of the scenarios", "*.All_invariants_hold_for_every_plan")];

    private Dictionary<string, string> _found = [];
    private HashSet<string> _executed = [];
    private string? _problem;

    // Inside the copy, so that the tests find the files of the checkout.
    private string Folder => Path.Combine(workspace.Tree, "obj", "stops");

    public async Task PrepareAsync(Action<string> onStage, CancellationToken cancellation)
    {
        onStage("plants the mistakes");
        string[] ids = [.. defects.Select(static defect => defect.Patch)];
        Workspace.CopyFolder(workspace.OutputOf(Project), Folder);
        new StopMutations(workspace.OutputOf(Project)).Write(ids.ToHashSet(StringComparer.Ordinal), Folder);
        foreach ((string name, string method) in Stages.TakeWhile(_ => _problem is null && _found.Count < ids.Length))
        {
            onStage($"runs {name}");
            await File.WriteAllLinesAsync(Path.Combine(Folder, StopTrialProtocol.Mutants), ids.Except(_found.Keys), cancellation);
            string program = Path.Combine(Folder, Path.ChangeExtension(Path.GetFileName(Project), ".dll"));
            var command = new ChildCommand(
                ChildCommand.Dotnet, ["exec", program, "-noColor", "-parallel", "none", "-method", method], Folder, Timeout)
            {
                Environment = new Dictionary<string, string?> { [StopTrialProtocol.Name] = Folder, ["TEST_LIMIT_MINUTES"] = "30" },
            };
            ChildResult run = await ChildProcess.RunAsync(command, cancellation);
            _found = LinesOf(StopTrialProtocol.Found).Select(static line => line.Split('\t'))
                .ToDictionary(static fields => fields[0], static fields => fields[1]);
            _executed = [.. LinesOf(StopTrialProtocol.Executed)];
            _problem = run.Succeeded ? null : $"{name} did not pass without the mistakes: {UnitTests.FailedIn(run) ?? run.Explanation}";
        }
    }

    public Task<DefectOutcome> TryAsync(PlantedDefect defect, Action<string> onStage, CancellationToken cancellation)
    {
        if (_found.TryGetValue(defect.Patch, out string? test))
        {
            return Task.FromResult(new DefectOutcome { Defect = defect with { Test = test }, Verdict = DefectVerdict.FoundByTest });
        }

        PlantedDefect survivor = _executed.Contains(defect.Patch) ? defect
            : defect with { Test = $"{defect.Test}, which never execute it" };
        return Task.FromResult(
            _problem is null ? new DefectOutcome { Defect = survivor, Verdict = DefectVerdict.Survived }
                : DefectOutcome.NotTried(defect, _problem));
    }

    private string[] LinesOf(string file) => File.Exists(Path.Combine(Folder, file)) ? File.ReadAllLines(Path.Combine(Folder, file)) : [];
}
