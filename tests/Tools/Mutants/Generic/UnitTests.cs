// For mutants that no run revealed: builds the unit tests from the checkout, and applies the mutation to their copy of the assemblies. To
// rule out flaky tests, a failure counts only if the same test fails again with the mutation and passes without it.

using System.Text.RegularExpressions;
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Runs the unit tests of a mutant's area until one fails.</summary>
internal sealed partial class UnitTests(Checkout checkout, Workspace workspace, MutantsOptions options)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(20);

    /// <summary>The projects that have the tests of areas, the quickest first.</summary>
    public static IReadOnlyList<string> Projects { get; } =
    [
        "tests/Database/SimGraph.Database.Tests.csproj",
        "properties/Stops/SimGraph.Stops.Tests.csproj",
        "tests/Integration/SimGraph.Integration.Tests.csproj",
    ];

    /// <summary>The folder with the unchanged tests of all projects. It has every assembly of the system.</summary>
    public string Built => Path.Combine(workspace.Folder, "tests");

    /// <exception cref="UsageException">The tests do not build.</exception>
    public async Task BuildAsync(CancellationToken cancellation)
    {
        await workspace.PrepareAsync(checkout, Projects, options.Jobs, cancellation);
        foreach (string project in Projects)
        {
            Workspace.CopyFolder(workspace.OutputOf(project), Built);
        }
    }

    /// <summary>Tries a mutant that survived the runs, in a new folder.</summary>
    public async Task<DefectOutcome> TryAsync(
        Mutation mutation, DefectOutcome survived, string folder, Action<string> onStage, CancellationToken cancellation)
    {
        var catalogue = new MutationCatalogue(Built);
        Workspace.CopyFolder(Built, folder);
        catalogue.Write(mutation, folder);
        foreach ((string tests, string project) in mutation.Area.Tests.SelectMany(static _ => Projects, ValueTuple.Create))
        {
            onStage($"runs the tests of {tests}");
            ChildResult run = await RunAsync(project, folder, ["-stopOnFail", "-namespace", $"SimGraph.Tests.{tests}"], cancellation);
            if (run.Succeeded)
            {
                continue;
            }

            if (FailedIn(run) is not { } test)
            {
                return DefectOutcome.NotTried(survived.Defect, $"the tests of {tests} ended without a result: {run.Explanation}");
            }

            if ((await RunAsync(project, folder, ["-method", test], cancellation)).Succeeded)
            {
                return DefectOutcome.NotTried(survived.Defect, $"{test} failed once, and then passed");
            }

            // Write the assembly with the same code as the mutant, so that a test that fails on any rewritten assembly does not count.
            catalogue.WriteUnchanged(mutation.Area.Assembly, folder);
            return (await RunAsync(project, folder, ["-method", test], cancellation)).Succeeded
                ? survived with { Defect = survived.Defect with { Test = test }, Verdict = DefectVerdict.FoundByTest }
                : DefectOutcome.NotTried(survived.Defect, $"the unchanged system does not pass {test} either");
        }

        return survived;
    }

    /// <summary>The full name of the first test that failed; null if there is none.</summary>
    public static string? FailedIn(ChildResult run) => run.Out.Concat(run.Error)
        .Select(static line => Failure().Match(line))
        .FirstOrDefault(static match => match.Success)?.Groups["test"].Value;

    private Task<ChildResult> RunAsync(string project, string folder, string[] arguments, CancellationToken cancellation) =>
        workspace.RunTestsAsync(project, folder, ["-parallel", "none", .. arguments], Timeout, cancellation);

    // The second form is that of a test that hangs (TimeLimitedTestRunner).
    [GeneratedRegex(@"(?<test>SimGraph\.(\w+\.)?Tests\.[\w.+`]+)(\(.*\))? (\[FAIL\]|has not ended)")]
    private static partial Regex Failure();
}
