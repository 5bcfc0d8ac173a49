using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Driver.Tests.Requests;

/// <summary>Finds methods in the user's own assemblies. Only the bodies of those that are asked for are read.</summary>
internal sealed class OwnMethods : IDisposable
{
    private readonly ModuleDefinition[] _modules;
    private readonly ILookup<string, TypeDefinition> _byName;
    private readonly ILookup<string, TypeDefinition> _bySourceName;
    private readonly ILookup<string, TypeDefinition> _byBase;

    /// <param name="paths">The assemblies. One that cannot be read has no methods.</param>
    public OwnMethods(IEnumerable<string> paths)
    {
        _modules = [.. paths.Select(Open).OfType<ModuleDefinition>()];
        TypeDefinition[] types = [.. _modules.SelectMany(static module => module.GetTypes())];
        _byName = types.ToLookup(static type => type.FullName);
        _bySourceName = types.ToLookup(SourceNameOf);
        _byBase = types.SelectMany(BasesOf, static (type, inherited) => (Type: type, Base: inherited.FullName))
            .ToLookup(static one => one.Base, static one => one.Type);
    }

    public IReadOnlyList<ModuleDefinition> Modules => _modules;

    public static OwnMethods Beside(string program)
    {
        IEnumerable<string> names = File.Exists(program) ? OwnAssemblies.Of(program) : [];
        return new OwnMethods(names.Select(name => Path.Join(Path.GetDirectoryName(program), $"{name}.dll")));
    }

    /// <summary>Returns the methods of a frame. Only the line tells lambdas apart.</summary>
    public IEnumerable<MethodDefinition> At(SourceFrame frame)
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
    public IEnumerable<MethodDefinition> CalledBy(MethodDefinition caller)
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

    public void Dispose() => Array.ForEach(_modules, static module => module.Dispose());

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
