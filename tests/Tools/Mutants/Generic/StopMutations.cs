using System.Globalization;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Simulation.Choices;
using SimGraph.Soak.Database;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Finds, samples and plants mistakes in the stop paths of the parts of the system that simulated runs execute.</summary>
internal sealed class StopMutations(string programFolder)
{
    private static IEnumerable<string> Assemblies => MutationArea.Simulated.Select(static area => area.Assembly).Distinct();

    public IReadOnlyList<PlantedDefect> FindAll()
    {
        var found = new List<PlantedDefect>();
        foreach (string assembly in Assemblies)
        {
            using ModuleDefinition module = SourceMethods.Read(programFolder, assembly);
            found.AddRange(SitesOf(module).Select(static site => site.Defect));
        }

        return found;
    }

    /// <summary>A uniform sample, in an order that depends only on the seed and the ids.</summary>
    public static IReadOnlyList<PlantedDefect> Sample(IEnumerable<PlantedDefect> all, int count, ulong seed) =>
        [.. all.OrderBy(defect => Seeds.Derive(seed, Seeds.OfText(defect.Patch))).Take(count)];

    /// <summary>Writes the assemblies with a <see cref="StopSwitch"/> for each of these mistakes.</summary>
    public void Write(IReadOnlySet<string> ids, string targetFolder)
    {
        foreach (string assembly in Assemblies)
        {
            using ModuleDefinition module = SourceMethods.Read(programFolder, assembly);
            Site[] sites = [.. SitesOf(module).Where(site => ids.Contains(site.Defect.Patch))];
            foreach (IGrouping<MethodDefinition, Site> method in sites.GroupBy(static site => site.Method))
            {
                method.Key.Body.SimplifyMacros();
                foreach (Site site in method)
                {
                    StopSwitch.Plant(site.Method, site.Call, site.Mistake, site.Defect.Patch);
                }

                method.Key.Body.OptimizeMacros();
            }

            // With the original's version id, a cache of precompiled code could return the original.
            module.Mvid = Guid.NewGuid();
            module.Write(Path.Combine(targetFolder, $"{assembly}.dll"));
        }
    }

    private static IEnumerable<Site> SitesOf(ModuleDefinition module)
    {
        var numbers = new Dictionary<string, int>(StringComparer.Ordinal);
        IEnumerable<MethodDefinition> methods = module.Types
            .Where(static type => MutationArea.Of(type.Namespace) is { Scenarios.Length: > 0 })
            .SelectMany(SourceMethods.WithNested).SelectMany(static type => type.Methods).Where(SourceMethods.IsWritten);
        foreach (MethodDefinition method in methods)
        {
            string source = SourceMethods.FullNameOf(method);
            foreach ((StopMistake mistake, Instruction call, int line) in StopSites.Of(method))
            {
                string kind = $"{source}-{mistake}";
                int number = numbers.GetValueOrDefault(kind);
                numbers[kind] = number + 1;
                string called = ((MethodReference)call.Operand).Name;
                var defect = new PlantedDefect
                {
                    Patch = string.Create(CultureInfo.InvariantCulture, $"{kind}-{number}"),
                    Title = string.Create(CultureInfo.InvariantCulture, $"{called} {Describe(mistake)} in {source}, line {line}"),
                    Test = "the FsCheck properties",
                };
                yield return new Site(defect, method, call, mistake);
            }
        }
    }

    private static string Describe(StopMistake mistake) => mistake switch
    {
        StopMistake.LostToken => "gets no token",
        StopMistake.StopNotAwaited => "is not awaited",
        _ => "is skipped",
    };

    private sealed record Site(PlantedDefect Defect, MethodDefinition Method, Instruction Call, StopMistake Mistake);
}
