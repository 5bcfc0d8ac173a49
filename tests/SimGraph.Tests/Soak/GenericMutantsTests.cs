using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Properties;
using SimGraph.Soak.Tools.Mutants.Compilation;
using SimGraph.Soak.Tools.Mutants.Generic;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class GenericMutantsTests
{
    private static readonly MutationCatalogue Catalogue = new(AppContext.BaseDirectory);
    private static readonly IReadOnlyList<Mutation> All = Catalogue.FindAll(MutationArea.All);

    [Fact]
    public void Every_operator_has_mutations_and_every_mutation_has_a_unique_id()
    {
        Assert.Equal(Enum.GetValues<MutationOperator>(), All.Select(mutation => mutation.Operator).Distinct().Order());
        Assert.Equal(MutationArea.All, All.Select(mutation => mutation.Area).Distinct());
        Assert.Empty(All.GroupBy(mutation => mutation.Id).Where(group => group.Count() > 1).Select(group => group.Key));
        Assert.All(
            MutationArea.All.SelectMany(area => area.Scenarios),
            scenario => Assert.Contains(ScenarioCatalog.All, known => known.Name == scenario));
    }

    [Fact]
    public void Every_namespace_of_the_system_is_in_an_area_whose_tests_exist()
    {
        string[] namespaces = [.. NamespacesIn("system").Except(["Microsoft.Coyote.Rewriting"])];
        Assert.Contains("SimGraph.Server", namespaces);
        Assert.All(namespaces, static name => Assert.NotNull(MutationArea.Of(name)));
        string[] tested = [.. UnitTests.Projects.SelectMany(static project => NamespacesIn(Path.GetDirectoryName(project)!))];
        Assert.All(
            MutationArea.All.SelectMany(static area => area.Tests),
            tests => Assert.Contains($"SimGraph.Tests.{tests.TrimEnd('*')}", tested));
    }

    [Fact, Slow]
    public void A_sample_covers_all_operators_and_areas_and_is_a_prefix_of_larger_samples()
    {
        IReadOnlyList<Mutation> sample = MutationCatalogue.Sample(All, 150);
        Assert.Equal(150, sample.Distinct().Count());
        Assert.Equal(Enum.GetValues<MutationOperator>(), sample.Select(mutation => mutation.Operator).Distinct().Order());
        Assert.Equal(MutationArea.All.Count, sample.Select(mutation => mutation.Area).Distinct().Count());
        Assert.Equal(sample, MutationCatalogue.Sample(All, 200).Take(150));
        Assert.InRange(sample.Intersect(MutationCatalogue.Sample(All, 150, seed: 1)).Count(), 0, 60);
        Assert.Equal(All.Count, MutationCatalogue.Sample(All, int.MaxValue).Count);
    }

    [Fact, Nightly("seeds")]
    public void Sampled_mutations_produce_valid_IL()
    {
        using var folder = new TemporaryFolder();

        // Generic methods cannot be compiled without their type arguments.
        Mutation[] closed = [.. All.Where(
            static mutation => !MethodsOf(Assembly.Load(mutation.Area.Assembly), mutation).Any(
                static method => method.ContainsGenericParameters))];
        Mutation[] locks = [.. closed.Where(static mutation => mutation.ChangesLock)];
        Mutation[] some = [.. MutationCatalogue.Sample(closed, 55), .. MutationCatalogue.Sample(locks, 8)];
        Assert.Equal(63, some.Length);
        foreach (Mutation mutation in some)
        {
            Catalogue.Write(mutation, folder.Path);
            Assert.True(Compile(Path.Combine(folder.Path, $"{mutation.Area.Assembly}.dll"), mutation) > 0, mutation.Id);
        }
    }

    [Fact]
    public void A_program_with_the_original_in_place_of_a_changed_assembly_is_refused()
    {
        using var folder = new TemporaryFolder();
        Mutation mutation = All[0];
        string program = Directory.CreateDirectory(PatchBuild.ProgramIn(folder.Path)).FullName;
        Catalogue.Write(mutation, Directory.CreateDirectory(Path.Combine(folder.Path, "compiled")).FullName);
        Catalogue.Write(mutation, program);
        Assert.Null(PatchBuild.Verify(folder.Path));
        Catalogue.WriteUnchanged(mutation.Area.Assembly, program);
        Assert.EndsWith("does not contain the patch", PatchBuild.Verify(folder.Path), StringComparison.Ordinal);
    }

    private static string[] NamespacesIn(string folder) =>
    [
        .. Directory.EnumerateFiles(RepositoryFiles.Find(folder), "*.cs", SearchOption.AllDirectories)
            .Where(static path => !path.Split(Path.DirectorySeparatorChar).Contains("obj"))
            .SelectMany(File.ReadLines)
            .Where(static line => line.StartsWith("namespace ", StringComparison.Ordinal))
            .Select(static line => line["namespace ".Length..].TrimEnd(';'))
            .Distinct(),
    ];

    private static IEnumerable<MethodBase> MethodsOf(Assembly assembly, Mutation mutation) =>
        assembly.GetType(mutation.Type.Replace('/', '+'), throwOnError: true)!
            .GetMembers(
                BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly)
            .OfType<MethodBase>()
            .Where(method => mutation.Method.Contains($"::{method.Name}(", StringComparison.Ordinal));

    /// <summary>JIT-compiles the mutated method and its overloads, and returns their number. Invalid IL throws.</summary>
    private static int Compile(string path, Mutation mutation)
    {
        var context = new AssemblyLoadContext(mutation.Id, isCollectible: true);
        try
        {
            using FileStream file = File.OpenRead(path);
            MethodBase[] named = [.. MethodsOf(context.LoadFromStream(file), mutation)];
            Array.ForEach(named, static method => RuntimeHelpers.PrepareMethod(method.MethodHandle));
            return named.Length;
        }
        finally
        {
            context.Unload();
        }
    }
}
