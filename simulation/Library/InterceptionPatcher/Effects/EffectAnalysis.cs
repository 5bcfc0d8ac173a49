using Mono.Cecil;

namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>Runs the <see cref="TypeAnalysis"/> for classes of .NET, and keeps the assemblies that it has read.</summary>
/// <param name="fileOf">Returns the file of an assembly, or null.</param>
internal sealed class EffectAnalysis(Func<string, string?> fileOf)
{
    private IAssemblyResolver Modules => field ??= new Resolver(fileOf);

    /// <summary>A run calls this by name.</summary>
    public static Func<string, string, string[], string> Create(Func<string, string?> fileOf) => new EffectAnalysis(fileOf).Analyze;

    // Returns a line for each member.
    private string Analyze(string assembly, string type, string[] overridden)
    {
        try
        {
            // A package that replaces an assembly of the framework may have further types.
            TypeDefinition? found = Modules.Resolve(new AssemblyNameReference(assembly, version: null)).MainModule.GetType(type);
            return found is null ? string.Empty : string.Join('\n', new TypeAnalysis(found, overridden).Run());
        }
        catch (AssemblyResolutionException)
        {
            // The class uses an optional assembly that the framework does not contain.
            return string.Empty;
        }
    }

    // Keeps no file open, so that an assembly needs no disposal.
    private sealed class Resolver(Func<string, string?> fileOf) : IAssemblyResolver
    {
        private readonly Dictionary<string, AssemblyDefinition> _read = [];

        public AssemblyDefinition Resolve(AssemblyNameReference name)
        {
            if (!_read.TryGetValue(name.Name, out AssemblyDefinition? assembly))
            {
                string file = fileOf(name.Name) ?? throw new AssemblyResolutionException(name);
                var reading = new ReaderParameters { InMemory = true, AssemblyResolver = this };
                _read[name.Name] = assembly = AssemblyDefinition.ReadAssembly(file, reading);
            }

            return assembly;
        }

        public AssemblyDefinition Resolve(AssemblyNameReference name, ReaderParameters parameters) => Resolve(name);

        public void Dispose() => _read.Clear();
    }
}
