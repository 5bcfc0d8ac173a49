using System.Reflection;
using System.Runtime.Loader;
using Mono.Cecil;
using SimGraph.Properties;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Scenarios;
using SimGraph.Soak.Tools.Mutants.Generic;

namespace SimGraph.Soak.Tools.CodeCoverage;

/// <summary>A second copy of this program in this process, in which the database records the blocks that it executes.</summary>
internal sealed class InstrumentedSystem : AssemblyLoadContext
{
    private readonly List<(List<CodeBlock> Blocks, bool[] Flags)> _modules = [];

    public InstrumentedSystem()
    {
        foreach (string name in MutationArea.Simulated.Select(static area => area.Assembly).Distinct())
        {
            using ModuleDefinition module = SourceMethods.Read(AppContext.BaseDirectory, name);
            List<CodeBlock> blocks = BlockInstrumenter.Instrument(module);
            using var code = new MemoryStream();
            module.Write(code);
            code.Position = 0;
            bool[] flags = new bool[blocks.Count];
            LoadFromStream(code).GetType(BlockInstrumenter.FlagsName)!.GetField(BlockInstrumenter.FlagsName)!.SetValue(null, flags);
            _modules.Add((blocks, flags));
        }
    }

    public IEnumerable<CodeBlock> Blocks =>
        _modules.SelectMany(static module => module.Blocks.Zip(module.Flags, static (block, flag) => block with { IsReached = flag }));

    /// <summary>Runs consecutive seeds. Returns the first violation with its exit code, or null.</summary>
    public (int ExitCode, string Message)? Explore(string scenario, ulong from, long seeds, int jobs, CancellationToken cancellation)
    {
        Type copy = LoadFromAssemblyName(GetType().Assembly.GetName()).GetType(GetType().FullName!)!;
        return copy.GetMethod(nameof(ExploreHere), BindingFlags.Static | BindingFlags.NonPublic)!
            .CreateDelegate<Func<string, ulong, long, int, CancellationToken, (int, string)?>>()(scenario, from, seeds, jobs, cancellation);
    }

    protected override Assembly? Load(AssemblyName assemblyName) =>
        assemblyName.Name!.StartsWith("SimGraph", StringComparison.OrdinalIgnoreCase)
            ? LoadFromAssemblyPath(Path.Join(AppContext.BaseDirectory, $"{assemblyName.Name}.dll")) : null;

    // The two copies share only the types of the framework.
    private static (int, string)? ExploreHere(string scenario, ulong from, long seeds, int jobs, CancellationToken cancellation)
    {
        var options = new ExplorerOptions { FromSeed = from, Seeds = seeds, Jobs = jobs, RunTwicePercent = 0 };
        CampaignReport report = new Explorer(ScenarioNames.Find(ScenarioCatalog.All, scenario), options).Run(cancellation);
        cancellation.ThrowIfCancellationRequested();
        return report.Violations is [var first, ..]
            ? (report.ExitCode, $"{first.First.Name}: see `simgraph repro {first.FirstSeed} --scenario {scenario}`") : null;
    }
}
