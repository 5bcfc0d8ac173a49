using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Tools.Mutants.Generic;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>Which defects <c>mutants</c> tries.</summary>
/// <param name="Names">The defects to try; empty for all patches, or for a sample of generated mutants.</param>
/// <param name="Generated">The number of mutants to generate; null to use the patches.</param>
/// <param name="Sample">Seed of the sample.</param>
/// <param name="WithTests">Whether unit tests are run against the generated mutants that no run finds.</param>
/// <param name="OfLocks">Whether the generated mutants change locks, which no scenario can reveal.</param>
internal sealed record DefectChoice(string[] Names, int? Generated, int Sample, bool WithTests, bool OfLocks)
{
    /// <summary>Whether the generated mutants are mistakes in stop paths, which the FsCheck properties try.</summary>
    public bool OfStops { get; init; }

    /// <summary>Returns the defects, and their tester.</summary>
    /// <exception cref="UsageException">A name is unknown, or the checkout is missing or does not build.</exception>
    public async Task<(IReadOnlyList<PlantedDefect> Defects, IDefectTester Tester)> SelectAsync(
        Workspace workspace, MutantsOptions options, Terminal terminal)
    {
        if (Generated is not { } count)
        {
            var checkout = Checkout.Find(Environment.CurrentDirectory);
            IReadOnlyList<PlantedDefect> defects = PlantedIndex.Load(checkout.PlantedFolder).Select(Names);
            return (options.SearchesStates ? DefectStates.Select(defects, areNamed: Names.Length > 0) : defects,
                new DefectTester(checkout, workspace, options));
        }

        if (OfStops)
        {
            terminal.Error.WriteLine("Preparing the FsCheck properties.");
            await workspace.PrepareAsync(
                Checkout.Find(Environment.CurrentDirectory), [StopTester.Project], options.Jobs, terminal.Interrupted);
            IReadOnlyList<PlantedDefect> all = new StopMutations(workspace.OutputOf(StopTester.Project)).FindAll();
            RequireKnownNames(all.Select(static defect => defect.Patch), "--stops ");
            IReadOnlyDictionary<string, string> equivalent = EquivalentMutations.Load(Environment.CurrentDirectory);
            IReadOnlyList<PlantedDefect> mistakes = Names.Length == 0
                ? StopMutations.Sample(all.Where(defect => !equivalent.ContainsKey(defect.Patch)), count, (ulong)Sample)
                : [.. all.Where(defect => Names.Contains(defect.Patch, StringComparer.Ordinal))];
            return (mistakes, new StopTester(mistakes, workspace));
        }

        if (OfLocks)
        {
            terminal.Error.WriteLine("Preparing the server and the Coyote tests.");
            await workspace.PrepareAsync(
                Checkout.Find(Environment.CurrentDirectory), LockTester.Projects, options.Jobs, terminal.Interrupted);
            var catalogue = new MutationCatalogue(workspace.OutputOf(Workspace.ServerProject));
            IReadOnlyList<Mutation> locks = Select(count, catalogue.FindAll(MutationArea.All));
            return ([.. locks.Select(static mutation => mutation.ToDefect())], new LockTester(locks, workspace));
        }

        // The server is not part of this program, so its mutation sites are known only after the tests are built.
        UnitTests? tests = WithTests ? new UnitTests(Checkout.Find(Environment.CurrentDirectory), workspace, options) : null;
        if (tests is not null)
        {
            terminal.Error.WriteLine("Building the unit tests.");
            await tests.BuildAsync(terminal.Interrupted);
        }

        IReadOnlyList<Mutation> mutations = Select(
            count,
            tests is null
                ? new MutationCatalogue(AppContext.BaseDirectory).FindAll(MutationArea.Simulated)
                : new MutationCatalogue(tests.Built).FindAll(MutationArea.All));
        return ([.. mutations.Select(static mutation => mutation.ToDefect())], new MutationTester(mutations, workspace, tests, options));
    }

    private IReadOnlyList<Mutation> Select(int count, IReadOnlyList<Mutation> all)
    {
        all = [.. all.Where(mutation => mutation.ChangesLock == OfLocks)];
        RequireKnownNames(all.Select(static mutation => mutation.Id), OfLocks ? "--locks " : string.Empty);
        IReadOnlyDictionary<string, string> equivalent = EquivalentMutations.Load(Environment.CurrentDirectory);
        return Names.Length > 0
            ? [.. all.Where(mutation => Names.Contains(mutation.Id, StringComparer.Ordinal))]
            : MutationCatalogue.Sample([.. all.Where(mutation => !equivalent.ContainsKey(mutation.Id))], count, (ulong)Sample);
    }

    private void RequireKnownNames(IEnumerable<string> ids, string option)
    {
        if (Names.Except(ids, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw new UsageException(
                $"--only: there is no mutation called '{unknown}'; `simgraph-tools mutants --generic 100000 {option}--list` lists them");
        }
    }
}
