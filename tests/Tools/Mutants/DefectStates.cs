using System.Collections.Concurrent;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Tools.Mutants.Compilation;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>
/// Uses <c>simgraph states</c> as the test of a defect. The defect counts as found only if the search prints a script that it has
/// replayed, and the unchanged system finishes the same bounds without an alarm.
/// </summary>
internal sealed class DefectStates(Workspace workspace)
{
    private const int ExitOfViolation = 2;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(20);

    private readonly ConcurrentDictionary<string, Task<ChildResult>> _unchanged = new(StringComparer.Ordinal);

    /// <summary>The defects that name bounds, each with the search as its test.</summary>
    /// <exception cref="UsageException">The user has named a defect that has no bounds.</exception>
    public static IReadOnlyList<PlantedDefect> Select(IReadOnlyList<PlantedDefect> defects, bool areNamed)
    {
        PlantedDefect[] bounded = [.. defects.Where(static defect => defect.States is not null)];
        if (areNamed && defects.FirstOrDefault(defect => !Array.Exists(bounded, one => one.Id == defect.Id)) is { } other)
        {
            throw new UsageException($"--states: {PlantedIndex.FileName} names no \"states\" for {other.Patch}");
        }

        return Array.ConvertAll(bounded, static defect => defect with { Test = $"states {defect.States}", Note = "with a script" });
    }

    public async Task<DefectOutcome> TryAsync(
        PlantedDefect defect, PatchBuild build, string folder, Action<string> onStage, CancellationToken cancellation)
    {
        string command = defect.Test!;
        Task<ChildResult> SearchAsync(string program) => workspace.RunProgramAsync(program, command.Split(' '), Timeout, cancellation);

        onStage($"runs {command} on the unchanged system");
        ChildResult before = await _unchanged.GetOrAdd(command, _ => SearchAsync(workspace.Unchanged));
        if (!before.Succeeded)
        {
            return DefectOutcome.NotTried(defect, $"the unchanged system does not pass {command}: {before.Explanation}");
        }

        onStage($"builds and runs {command} with the defect");
        if (await build.BuildAsync([workspace.PatchOf(defect)], workspace.Unchanged, folder, cancellation) is { } problem)
        {
            return DefectOutcome.NotTried(defect, problem);
        }

        ChildResult after = await SearchAsync(PatchBuild.ProgramIn(folder));
        return new DefectOutcome
        {
            Defect = defect,
            Verdict = after.ExitCode == ExitOfViolation ? DefectVerdict.FoundByTest : DefectVerdict.Survived,
        };
    }
}
