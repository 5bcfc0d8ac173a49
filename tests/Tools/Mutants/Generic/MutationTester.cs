using SimGraph.Soak.Database;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>
/// Mutates copies of this program without rebuilding, and explores each. Survivors are tried against the unit tests, if those are enabled.
/// </summary>
internal sealed class MutationTester(
    IReadOnlyList<Mutation> mutations, Workspace workspace, UnitTests? tests, MutantsOptions options) : IDefectTester
{
    private readonly Dictionary<string, Mutation> _mutations = mutations.ToDictionary(mutation => mutation.Id, StringComparer.Ordinal);
    private readonly DefectExploration _exploration = new(workspace, options);

    public Task PrepareAsync(Action<string> onStage, CancellationToken cancellation)
    {
        onStage("copies the program");
        workspace.KeepUnchanged(AppContext.BaseDirectory);
        return Task.CompletedTask;
    }

    public async Task<DefectOutcome> TryAsync(PlantedDefect defect, Action<string> onStage, CancellationToken cancellation)
    {
        Mutation mutation = _mutations[defect.Patch];
        string folder = workspace.CreateDefectFolder(defect);
        try
        {
            var outcome = new DefectOutcome { Defect = defect, Verdict = DefectVerdict.Survived };
            if (defect.Scenarios.Count > 0)
            {
                string program = Path.Combine(folder, "program");
                Workspace.CopyFolder(workspace.Unchanged, program);
                new MutationCatalogue(workspace.Unchanged).Write(mutation, program);
                outcome = await _exploration.ExploreAsync(defect, program, onStage, cancellation);
            }

            return outcome.Verdict == DefectVerdict.Survived && tests is not null
                ? await tests.TryAsync(mutation, outcome, Path.Combine(folder, "tests"), onStage, cancellation)
                : outcome;
        }
        finally
        {
            workspace.DeleteDefectFolder(folder);
        }
    }
}
