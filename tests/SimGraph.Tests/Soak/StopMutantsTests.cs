using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Mono.Cecil;
using SimGraph.Soak.Database;
using SimGraph.Soak.Tools.Mutants;
using SimGraph.Soak.Tools.Mutants.Generic;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class StopMutantsTests
{
    private static readonly StopMutations Mutations = new(AppContext.BaseDirectory);
    private static readonly IReadOnlyList<PlantedDefect> All = Mutations.FindAll();

    [Fact]
    public void Every_kind_of_mistake_has_sites_and_a_sample_depends_only_on_its_seed()
    {
        Assert.Equal(Enum.GetNames<StopMistake>().Order(), All.Select(static defect => defect.Patch.Split('-')[^2]).Distinct().Order());
        Assert.Distinct(All.Select(static defect => defect.Patch));
        IReadOnlyList<PlantedDefect> sample = StopMutations.Sample(All, 30, seed: 1);
        Assert.Equal(sample, StopMutations.Sample(All.Reverse(), 60, seed: 1).Take(30));
        Assert.InRange(sample.Intersect(StopMutations.Sample(All, 30, seed: 2)).Count(), 0, 10);
    }

    [Theory]
    [InlineData("mutants --stops", "requires --generic")]
    [InlineData("mutants --stops --generic 5 --locks", "cannot be combined with --locks")]
    [InlineData("mutants --stops --generic 5 --time 5s", "cannot be combined with --time")]
    public void Options_that_would_be_ignored_are_refused(string arguments, string problem) =>
        ToolsRun.Of(arguments.Split(' ')).AssertIsUsageError(problem);

    [Theory]
    [InlineData(19, nameof(DefectVerdict.Survived), "- met: at least 95 % are found: 19 of 20, 95.0 %")]
    [InlineData(18, nameof(DefectVerdict.Survived), "- missed: at least 95 % are found: 18 of 20, 90.0 %")]
    [InlineData(5, nameof(DefectVerdict.NotTried), "- incomplete: 5 are found, but not all were tried")]
    public void The_report_judges_only_a_complete_sample_and_by_its_own_target(int found, string others, string verdict)
    {
        DefectOutcome OutcomeOf(PlantedDefect defect, int place) =>
            new() { Defect = defect, Verdict = place < found ? DefectVerdict.FoundByTest : Enum.Parse<DefectVerdict>(others) };
        using var report = new StringWriter();

        StopMutantsView.Write(new MutantsResult([.. All.Take(20).Select(OutcomeOf)], Interrupted: false), report);

        Assert.EndsWith(verdict, report.ToString().TrimEnd(), StringComparison.Ordinal);
        Assert.Contains($"| all | {found} |", report.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Every_equivalent_mistake_of_a_stop_path_has_a_site()
    {
        IEnumerable<string> listed = EquivalentMutations.Load(AppContext.BaseDirectory).Keys
            .Where(static id => Enum.GetNames<StopMistake>().Contains(id.Split('-')[^2]));

        Assert.NotEmpty(listed);
        Assert.Empty(listed.Except(All.Select(static defect => defect.Patch)));
    }

    [Fact, Nightly("seeds")]
    public void All_mistakes_together_produce_valid_IL()
    {
        using var folder = new TemporaryFolder();
        HashSet<string> ids = [.. All.Select(static defect => defect.Patch)];
        Mutations.Write(ids, folder.Path);

        string[] planted = [.. Directory.GetFiles(folder.Path, "*.dll").SelectMany(path => CompileSwitches(path, ids))];

        Assert.Equal(ids.Order(), planted.Order());
    }

    /// <summary>JIT-compiles the methods with switches, and returns the ids of those. Invalid IL throws.</summary>
    private static List<string> CompileSwitches(string path, HashSet<string> ids)
    {
        using var module = ModuleDefinition.ReadModule(path);
        using FileStream file = File.OpenRead(path);
        var context = new AssemblyLoadContext(path, isCollectible: true);
        Module loaded = context.LoadFromStream(file).ManifestModule;
        var planted = new List<string>();
        foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            string[] switches = [.. method.Body.Instructions.Select(static at => at.Operand).OfType<string>().Where(ids.Contains)];
            planted.AddRange(switches);

            // Generic methods cannot be compiled without their type arguments.
            if (switches.Length > 0 && loaded.ResolveMethod(method.MetadataToken.ToInt32()) is { ContainsGenericParameters: false } closed)
            {
                RuntimeHelpers.PrepareMethod(closed.MethodHandle);
            }
        }

        context.Unload();
        return planted;
    }
}
