// Lists all mutations that the operators can make in the compiled assemblies. A sample takes from each area and operator in turn, in an
// order that depends only on a seed and the ids, so changing one method does not change the mutants of the others.

using System.Security.Cryptography;
using System.Text;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Simulation.Choices;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Finds, samples and applies mutations. Not thread-safe.</summary>
internal sealed class MutationCatalogue(string programFolder)
{
    private const int GuidBytes = 16;

    // These methods only affect text for humans, or are compiler-generated.
    private static readonly HashSet<string> ExcludedMethods = new(StringComparer.Ordinal)
    {
        "ToString", "PrintMembers", "GetHashCode", "Equals", "Describe", "Validate", "Dispose", "DisposeAsync",
    };

    /// <summary>All mutations in the given areas, ordered by area, type, method and instruction.</summary>
    public IReadOnlyList<Mutation> FindAll(IEnumerable<MutationArea> areas)
    {
        var found = new List<Mutation>();
        foreach (IGrouping<string, MutationArea> assembly in areas.GroupBy(area => area.Assembly))
        {
            using ModuleDefinition module = Read(assembly.Key);
            foreach (MutationArea area in assembly)
            {
                var numbers = new Dictionary<(string Source, MutationOperator Operator), int>();
                found.AddRange(module.Types
                    .Where(type => MutationArea.Of(type.Namespace) == area)
                    .SelectMany(SourceMethods.WithNested)
                    .SelectMany(type => type.Methods)
                    .SelectMany(method => In(area, method, numbers)));
            }
        }

        return found;
    }

    /// <summary>Takes one mutation from each area and operator in turn, until the sample is large enough.</summary>
    public static IReadOnlyList<Mutation> Sample(IReadOnlyList<Mutation> all, int count, ulong seed = 0)
    {
        // Locks are drawn uniformly, whatever their area.
        var queues = all
            .GroupBy(mutation => (Area: mutation.ChangesLock ? null : mutation.Area, mutation.Operator))
            .OrderBy(static group => Seeds.OfText($"{group.Key.Area?.Namespace} {group.Key.Operator}"))
            .Select(
                group => new Queue<Mutation>(
                    group.OrderBy(mutation => seed == 0 ? Seeds.OfText(mutation.Id) : Seeds.Derive(seed, Seeds.OfText(mutation.Id)))
                        .ThenBy(mutation => mutation.Id, StringComparer.Ordinal)))
            .ToList();
        var sample = new List<Mutation>();
        while (sample.Count < count && queues.Count > 0)
        {
            foreach (Queue<Mutation> queue in queues.Where(_ => sample.Count < count))
            {
                sample.Add(queue.Dequeue());
            }

            queues.RemoveAll(queue => queue.Count == 0);
        }

        return sample;
    }

    /// <summary>Writes the assembly with the mutation applied.</summary>
    public void Write(Mutation mutation, string targetFolder)
    {
        using ModuleDefinition module = Read(mutation.Area.Assembly);
        MethodDefinition method = module.Types.SelectMany(SourceMethods.WithNested).Single(type => type.FullName == mutation.Type)
            .Methods.Single(candidate => candidate.FullName == mutation.Method);
        method.Body.SimplifyMacros();
        MutationSites.Apply(method, Sites(method).Where(site => site.Operator == mutation.Operator).ElementAt(mutation.Ordinal));
        method.Body.OptimizeMacros();

        // With the original's version id, a cache of rewritten or precompiled code could return the original.
        module.Mvid = new Guid(SHA256.HashData(Encoding.UTF8.GetBytes($"{module.Mvid} {mutation.Id}")).AsSpan(0, GuidBytes));
        module.Write(
            Path.Combine(targetFolder, $"{mutation.Area.Assembly}.dll"), new WriterParameters { WriteSymbols = mutation.ChangesLock });
    }

    /// <summary>Writes the assembly as <see cref="Write"/> does, but without a mutation.</summary>
    public void WriteUnchanged(string assembly, string targetFolder)
    {
        using ModuleDefinition module = Read(assembly);
        module.Write(Path.Combine(targetFolder, $"{assembly}.dll"));
    }

    private ModuleDefinition Read(string assembly) => SourceMethods.Read(programFolder, assembly);

    private static IEnumerable<Mutation> In(
        MutationArea area, MethodDefinition method, Dictionary<(string Source, MutationOperator Operator), int> numbers)
    {
        string name = SourceMethods.NameOf(method);
        if (!SourceMethods.IsWritten(method) || ExcludedMethods.Contains(name) || name.StartsWith("op_", StringComparison.Ordinal))
        {
            yield break;
        }

        method.Body.SimplifyMacros();
        string source = SourceMethods.FullNameOf(method);
        var ordinals = new Dictionary<MutationOperator, int>();
        foreach (MutationSite site in Sites(method))
        {
            int ordinal = ordinals.GetValueOrDefault(site.Operator);
            int number = numbers.GetValueOrDefault((source, site.Operator));
            ordinals[site.Operator] = ordinal + 1;
            numbers[(source, site.Operator)] = number + 1;
            yield return new Mutation(
                area, method.DeclaringType.FullName, method.FullName, source, LineOf(method, site)!.Value, site.Operator, ordinal, number);
        }
    }

    private static IEnumerable<MutationSite> Sites(MethodDefinition method) =>
        MutationSites.Of(method).Where(site => LineOf(method, site) is not null);

    /// <summary>The source line of a site; null for compiler-generated code.</summary>
    private static int? LineOf(MethodDefinition method, MutationSite site)
    {
        IEnumerable<SequencePoint> points = method.DebugInformation.SequencePoints;

        // Uncaught exceptions go to a compiler-generated handler around the entire method, so use the method's first line.
        SequencePoint? point = site.Operator == MutationOperator.SwallowedException
            ? points.FirstOrDefault(static candidate => !candidate.IsHidden)
            : points.LastOrDefault(candidate => candidate.Offset <= site.At.Offset);
        return point is null || point.IsHidden ? null : point.StartLine;
    }
}
