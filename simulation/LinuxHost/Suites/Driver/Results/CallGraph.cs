using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites.Driver.Results;

/// <summary>The user's own assemblies, and which of their methods may call which. It reads only the bodies that it reaches.</summary>
internal sealed class CallGraph : IDisposable
{
    private readonly ModuleDefinition[] _modules;
    private readonly ILookup<string, TypeDefinition> _byName;
    private readonly ILookup<string, TypeDefinition> _bySourceName;
    private readonly ILookup<string, TypeDefinition> _byBase;
    private readonly Dictionary<MethodDefinition, MethodDefinition[]> _callees = [];

    /// <param name="paths">The assemblies. One that cannot be read has no methods.</param>
    public CallGraph(IEnumerable<string> paths)
    {
        _modules = [.. paths.Select(Open).OfType<ModuleDefinition>()];
        TypeDefinition[] types = [.. _modules.SelectMany(static module => module.GetTypes())];
        _byName = types.ToLookup(static type => type.FullName);
        _bySourceName = types.ToLookup(SourceNameOf);
        _byBase = types.SelectMany(BasesOf, static (type, inherited) => (Type: type, Base: inherited.FullName))
            .ToLookup(static one => one.Base, static one => one.Type);
    }

    public IReadOnlyList<ModuleDefinition> Modules => _modules;

    public static CallGraph Beside(string program)
    {
        IEnumerable<string> names = File.Exists(program) ? OwnAssemblies.Of(program) : [];
        return new CallGraph(names.Select(name => Path.Join(Path.GetDirectoryName(program), $"{name}.dll")));
    }

    /// <summary>Returns the methods of some frames, and all that those may call, directly or not.</summary>
    public IEnumerable<MethodDefinition> ReachedFrom(IEnumerable<SourceFrame> frames)
    {
        HashSet<MethodDefinition> seen = [];
        List<MethodDefinition> reached = [.. frames.Distinct().SelectMany(At).Where(seen.Add)];
        for (int i = 0; i < reached.Count; i++)
        {
            MethodDefinition[] callees = _callees.GetValueOrDefault(reached[i]) ?? (_callees[reached[i]] = [.. CalledBy(reached[i])]);
            reached.AddRange(callees.Where(seen.Add));
        }

        return reached.Where(static method => method.HasBody);
    }

    public void Dispose() => Array.ForEach(_modules, static module => module.Dispose());

    /// <summary>Returns the methods of a frame. Only the line tells lambdas apart.</summary>
    private IEnumerable<MethodDefinition> At(SourceFrame frame)
    {
        string name = frame.Method;

        // Type arguments, a method and a local function may follow the name of the type.
        string? owner = Enumerable.Range(0, name.Length).Where(end => name[end] is '.' or '[' or '+')
            .Select(end => name[..end]).LastOrDefault(_bySourceName.Contains);
        IEnumerable<MethodDefinition> methods = _bySourceName[owner ?? name].SelectMany(static type => type.Methods);
        if (frame.File is null)
        {
            return methods.Where(method => method.Name == name.Split('.')[^1]);
        }

        MethodDefinition[] found =
            [.. methods.Where(method => method.DebugInformation.SequencePoints.Any(point => point.StartLine == frame.Line))];

        // The method that maps a route on the line of its lambda also reaches all other routes.
        return found.Except(found.Where(outer => CalledBy(outer).SelectMany(WithStateMachine).Except([outer]).Any(found.Contains)));
    }

    /// <summary>Includes lambdas, state machines and overrides. Overloads with the same number of parameters count as one.</summary>
    private IEnumerable<MethodDefinition> CalledBy(MethodDefinition caller)
    {
        IEnumerable<MethodDefinition> called =
            from callee in caller.Body?.Instructions.Select(static one => one.Operand).OfType<MethodReference>() ?? []
            from declaring in _byName[callee.DeclaringType.GetElementType().FullName]
            from type in _byBase[callee.DeclaringType.FullName].Prepend(declaring)
            from method in type.Methods
            where method.Name == callee.Name && method.Parameters.Count == callee.Parameters.Count
            where type == declaring || method.IsVirtual
            select method;
        return called.Union(WithStateMachine(caller).Skip(1));
    }

    private static IEnumerable<MethodDefinition> WithStateMachine(MethodDefinition method) => method.DeclaringType.NestedTypes
        .Where(type => type.Name.StartsWith($"<{method.Name}>d", StringComparison.Ordinal))
        .SelectMany(static type => type.Methods)
        .Prepend(method);

    private static IEnumerable<TypeReference> BasesOf(TypeDefinition type) =>
        type.Interfaces.Select(static one => one.InterfaceType).Append(type.BaseType).OfType<TypeReference>();

    private static string SourceNameOf(TypeDefinition type) =>
        type is { Name: ['<', ..], DeclaringType: { } outer } ? SourceNameOf(outer) : type.FullName.Replace('/', '+');

    private static ModuleDefinition? Open(string path)
    {
        try
        {
            return ModuleDefinition.ReadModule(path, new ReaderParameters
            {
                InMemory = true,
                SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false),
                ThrowIfSymbolsAreNotMatching = false,
            });
        }
        catch (Exception exception) when (exception is BadImageFormatException or IOException or InvalidOperationException)
        {
            return null;
        }
    }
}
