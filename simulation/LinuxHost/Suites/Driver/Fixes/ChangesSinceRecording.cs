using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Suites.Driver.Fixes;

/// <summary>What differs from the command that made a recording. It decides how much new runs say about a repair.</summary>
/// <param name="modules">The parts of the build that differ.</param>
/// <param name="recorded">Null if the recording lacks them.</param>
/// <param name="current">Those of this command.</param>
internal sealed class ChangesSinceRecording(IReadOnlyList<string> modules, InputChecksums? recorded, InputChecksums current)
{
    public IReadOnlyList<string> Modules => modules;

    /// <summary>Those of the <see cref="Modules"/> that belong to the tested programs.</summary>
    public IReadOnlyList<string> Code { get; } = [.. modules.Where(ProgramIdentity.IsOfProgram)];

    /// <summary>
    /// How the servers of this machine differ from their images. A difference that is among the <see cref="Modules"/> may hide the failure.
    /// </summary>
    public IReadOnlyList<ServerDifference> Lacks { get; init; } = [];

    private bool HasOtherFiles => recorded?.Files is not null && current.Files is not null && recorded.Files != current.Files;

    private bool MayHaveOtherVariables => recorded?.Variables != current.Variables;

    /// <summary>Weakens an answer that something other than the code may explain.</summary>
    public FixAnswer Qualify(FixAnswer answer)
    {
        if (HasOtherFiles)
        {
            return FixAnswer.CannotTell($"{answer.Reason} But a Compose file has changed, and a recording keeps its services and settings. "
                + "Repeat the command that found it.");
        }

        if (answer.State == FixState.Fixed && Lacks.FirstOrDefault(lack => modules.Contains(lack.Text)) is { } missing)
        {
            return FixAnswer.CannotTell($"{answer.Reason} But {missing.Text}: {missing.Remedy}.");
        }

        if (answer.State != FixState.Fixed || Code is not [])
        {
            return answer;
        }

        if (modules is not [])
        {
            return FixAnswer.CannotTell($"{answer.Reason} But the code is unchanged, so the difference may lie in what runs it.");
        }

        // A file that the build does not compile, such as a schema, can be the repair. A variable that only the CI job sets cannot.
        return MayHaveOtherVariables
            ? FixAnswer.CannotTell($"{answer.Reason} But the code is unchanged. Set the variables of the command that found it.")
            : FixAnswer.Fixed($"{answer.Reason} The code is unchanged, so a file that it reads must have changed.");
    }
}
